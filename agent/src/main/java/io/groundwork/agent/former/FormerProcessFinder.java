package io.groundwork.agent.former;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.FactsCollector;
import io.groundwork.agent.former.FormerProcess.Configuration;
import io.groundwork.agent.former.FormerProcess.Kind;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.TextEncoding;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.FormerProcesses;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the processes of Kafka and ZooKeeper by their main classes. Names of units, users and
 * directories play no part, because every installation has its own. It only reads.
 */
public final class FormerProcessFinder {
  private static final String OWN_MARKER = "GROUNDWORK_UNIT";
  private static final Map<String, Kind> MAIN_CLASSES =
      Map.of(
          "kafka.Kafka", Kind.KAFKA,
          "io.confluent.support.metrics.SupportedKafka", Kind.KAFKA,
          "org.apache.zookeeper.server.quorum.QuorumPeerMain", Kind.ZOOKEEPER,
          "org.apache.zookeeper.server.ZooKeeperServerMain", Kind.ZOOKEEPER);

  private final Path root;
  private final MachineFiles files;
  private final CommandRunner commands;
  private final NodeView view;

  /** Creates a finder whose paths are all below a directory, which is / outside of tests. */
  public FormerProcessFinder(Path root, CommandRunner commands) {
    this.root = root;
    this.files = new MachineFiles(root);
    this.commands = commands;
    this.view = new LiveView(root, commands);
  }

  /** Returns the processes, or the failure to read them. */
  public Answer answer() {
    try {
      return find();
    } catch (IOException e) {
      return new Answer.Failure("the running processes cannot be read: " + e, false);
    }
  }

  /** Returns the processes that run now. One that ends meanwhile is left out. */
  public FormerProcesses find() throws IOException {
    List<FormerProcess> former = new ArrayList<>();
    List<String> own = new ArrayList<>();
    List<Integer> contained = new ArrayList<>();
    List<ProcessFiles> all = ProcessFiles.all(files);
    for (ProcessFiles process : all) {
      Kind kind = kind(process);
      if (kind == null) {
        continue;
      }
      try {
        if (process.isInContainer()) {
          contained.add(process.pid());
        } else if (process.environment().containsKey(OWN_MARKER)) {
          own.add(process.unit());
        } else {
          former.add(describe(kind, process, all));
        }
      } catch (InvalidPathException e) {
        throw new IOException(
            "process "
                + process.pid()
                + " has a path that cannot be used here: "
                + TextEncoding.current().problem(List.of(e.getInput())),
            e);
      } catch (IOException e) {
        if (!process.hasEnded()) {
          throw e;
        }
      }
    }
    return new FormerProcesses(former, own, contained);
  }

  /** Returns which server a process is; null if it is none. */
  static @Nullable Kind kind(ProcessFiles process) {
    List<String> argv = process.argv();
    int main = JavaCommandLine.mainIndex(argv);
    Kind kind = main < 0 ? null : MAIN_CLASSES.get(argv.get(main));
    return kind != null && process.isJava() ? kind : null;
  }

  private FormerProcess describe(Kind kind, ProcessFiles process, List<ProcessFiles> all)
      throws IOException {
    Invocation invocation = process.invocation(view);
    List<String> open = process.openFiles();
    Configuration configuration = new ConfigurationReader(process, invocation, files).read(kind);
    return new FormerProcess(
        kind,
        process.pid(),
        process.startTicks(),
        process.startedMillis(),
        invocation,
        new SoftwareReader(invocation, files).read(kind, open),
        configuration,
        new DataReader(process, invocation, files, view)
            .read(kind, configuration.properties(), open),
        ports(process.pid()),
        new StarterSearch(kind, configuration, invocation.user(), files, commands)
            .of(process, all, view));
  }

  private List<Integer> ports(int pid) throws IOException {
    return new FactsCollector(root, commands)
        .listeners().stream()
            .filter(listener -> listener.pid() == pid)
            .map(Facts.Listener::port)
            .distinct()
            .toList();
  }
}
