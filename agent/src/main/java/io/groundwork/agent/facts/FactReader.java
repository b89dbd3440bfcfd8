package io.groundwork.agent.facts;

import io.groundwork.agent.data.DataGuard;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.data.OffsetsAtStop;
import io.groundwork.agent.data.StoredReplicas;
import io.groundwork.agent.facts.Fact.FileText;
import io.groundwork.agent.facts.FactRequest.DirectoryLines;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.OfPath;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.UserAccess;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Answers the requests for facts. */
record FactReader(Path root, NodeView view, CommandRunner commands) {
  /** The largest file whose text or lines can be requested, in bytes. */
  static final int MAX_FILE = 16 << 20;

  private static final int MAX_NAMES = 100;
  private static final Duration PROGRAM_LIMIT = Duration.ofSeconds(30);
  private static final Duration KUBECTL_LIMIT = Duration.ofSeconds(5);
  private static final FactAnswer ABSENT = new FactAnswer.Absent();

  /**
   * Returns the answers by the very objects that requested them: linking the hashCode of each type
   * of record would delay every agent.
   *
   * @param limit after which a file system counts as hanging
   */
  Map<FactRequest<?>, FactAnswer> answers(List<FactRequest<?>> requests, Duration limit)
      throws IOException {
    var answers = new IdentityHashMap<FactRequest<?>, FactAnswer>();
    Map<String, Callable<FactAnswer>> reads = new LinkedHashMap<>();
    for (FactRequest<?> request : requests) {
      if (request instanceof OfPath<?> ofPath) {
        reads.put(readName(ofPath), () -> read(ofPath));
      } else if (!(request instanceof FactRequest.FreeInodes)) {
        answers.put(request, ask(request));
      }
    }
    TimedReads<FactAnswer> results = new TimedReads<>(reads, limit);
    for (FactRequest<?> request : requests) {
      if (request instanceof OfPath<?> ofPath) {
        try {
          answers.put(
              request,
              results
                  .result(readName(ofPath))
                  .map(all -> select(request, all))
                  .orElseGet(() -> UnreadablePath.hanging(ofPath.path(), limit)));
        } catch (IOException e) {
          UnreadablePath failure = UnreadablePath.of(ofPath.path(), e);
          // A name says nothing about the file system. The resource that has it reports it.
          if (!(request instanceof FactRequest.FileReadable)
              || failure.cause() != UnreadablePath.Cause.INVALID_NAME) {
            answers.put(request, failure);
          }
        }
      }
    }
    return answers;
  }

  /** Requests for different lines of one file share their read. */
  private static String readName(OfPath<?> request) {
    String user = request instanceof UserAccess access ? access.user() : "";
    return request.getClass().getName() + " " + user + " " + request.path();
  }

  /** Answers a request that reads no path of the user's. Programs have their own time limits. */
  private FactAnswer ask(FactRequest<?> request) throws IOException {
    if (request instanceof FactRequest.ProgramVersion version) {
      return version(version.program());
    } else if (request instanceof FactRequest.PackageVersions packages) {
      var installed = view.packages(packages.names()).installed();
      return new Fact.Names(installed.stream().map(p -> p.name() + " " + p.version()).toList());
    } else if (request instanceof FactRequest.NodePorts) {
      return nodePorts();
    } else if (request instanceof FactRequest.NetworkCard card) {
      return new Fact.Card(MacAddress.of(card.address()));
    } else if (request instanceof FactRequest.MachineNames names) {
      String hostname = new ProcFiles(root).text("/proc/sys/kernel/hostname");
      return OwnNames.read(names.asksResolver(), hostname, view, commands);
    } else if (request instanceof FactRequest.Locales) {
      return new Fact.Names(ServiceLocales.of(new ProcFiles(root), commands));
    } else if (request instanceof FactRequest.DiskContents) {
      return new Fact.Disks(view.diskContents());
    } else if (request instanceof FactRequest.RecordOfData) {
      return dataRecord();
    }
    throw new IllegalArgumentException("no answer to " + request);
  }

  private FactAnswer read(OfPath<?> request) throws IOException {
    String path = request.path();
    if (request instanceof FileLines) {
      return regularFile(path);
    } else if (request instanceof FactRequest.PrivateFile) {
      return regularFile(view.realPath(path));
    } else if (request instanceof DirectoryLines
        || request instanceof FactRequest.DirectoryMatches) {
      return files(path);
    } else if (request instanceof FactRequest.DataState) {
      return new Fact.Data(view.directoryState(reachable(path)));
    } else if (request instanceof FactRequest.ReplicasOnDisk) {
      return new Fact.Replicas(StoredReplicas.read(reachable(path), view));
    } else if (request instanceof FactRequest.OutdatedReplicas) {
      return new Fact.Names(OffsetsAtStop.OF_BROKER.outdated(reachable(path), view));
    } else if (request instanceof UserAccess access) {
      return ReadAccess.read(access.user(), reachable(path), root, view);
    } else if (request instanceof FactRequest.ClosedAncestors closed) {
      return new Fact.Names(ReadAccess.closedAncestors(closed.user(), path, view));
    }
    PathStatus status = view.stat(path);
    if (status == null) {
      return ABSENT;
    } else if (request instanceof FactRequest.DeviceState) {
      return new Fact.Device(file(path, status), view.blockDevice(path));
    } else if (request instanceof FactRequest.FileReadable) {
      if (!status.isFile()) {
        return ABSENT;
      }
      var unused = view.read(path, 1);
      return file(path, status);
    }
    return text(path, status, request instanceof WholeFile ? MAX_FILE : PathState.MAX_TEXT);
  }

  /** Fails on a dead disk, which some readers would take for a missing file. */
  private String reachable(String path) throws IOException {
    var unused = view.stat(path + "/."); // The dot follows a link.
    return path;
  }

  /** Drops the lines that a request does not ask for. */
  private static FactAnswer select(FactRequest<?> request, FactAnswer all) {
    if (request instanceof FileLines lines && all instanceof FileText found) {
      StringJoiner text = new StringJoiner("\n");
      found.text().lines().filter(line -> line.startsWith(lines.beginning())).forEach(text::add);
      return new FileText(found.file(), text.toString());
    } else if (request instanceof DirectoryLines lines
        && all instanceof Fact.DirectoryTexts files) {
      Map<String, FactAnswer> selected = new TreeMap<>(files.byPath());
      selected.replaceAll((path, file) -> select(new FileLines(path, lines.beginning()), file));
      return new Fact.DirectoryTexts(selected);
    } else if (request instanceof FactRequest.DirectoryMatches matches
        && all instanceof Fact.DirectoryTexts files) {
      return matches.select(files);
    }
    return all;
  }

  private FactAnswer regularFile(String path) throws IOException {
    PathStatus status = view.stat(path);
    return status == null || !status.isFile() ? ABSENT : text(path, status, MAX_FILE);
  }

  private FactAnswer files(String directory) throws IOException {
    PathStatus status = view.stat(directory);
    if (status == null || !status.isDirectory()) {
      return ABSENT;
    }
    List<String> names = view.list(directory);
    Map<String, FactAnswer> files = new TreeMap<>();
    for (String name : names.subList(Math.max(0, names.size() - MAX_NAMES), names.size())) {
      files.put(directory + "/" + name, regularFile(directory + "/" + name));
    }
    return new Fact.DirectoryTexts(files);
  }

  private FactAnswer text(String path, PathStatus status, int maxBytes) throws IOException {
    FileFact file = file(path, status);
    if (!status.isFile()) {
      return new FileText(file, status.isLink() ? target(path) : "");
    }
    return status.size() > maxBytes
        ? new FactAnswer.TooLarge(file)
        : new FileText(file, new String(view.read(path, maxBytes), StandardCharsets.UTF_8));
  }

  private FileFact file(String path, PathStatus status) throws IOException {
    Account owner = view.user(status.uid());
    return new FileFact(
        status.kind(),
        status.uid(),
        status.gid(),
        owner == null ? "" : owner.name(),
        status.isDirectory() ? view.list(path).stream().limit(MAX_NAMES).toList() : List.of(),
        view.isWritable(path));
  }

  private FactAnswer version(String program) throws IOException {
    PathStatus status = view.stat(program);
    if (status == null) {
      return ABSENT;
    }
    String output;
    try {
      output = commands.run(PROGRAM_LIMIT, List.of(program, "--version")).output();
    } catch (IOException e) {
      output = e.toString();
    }
    return new FileText(
        file(program, status), output.substring(0, Math.min(PathState.MAX_TEXT, output.length())));
  }

  private FactAnswer nodePorts() throws IOException {
    if (view.stat(Kubectl.ADMIN) == null) {
      return ABSENT;
    }
    String output =
        "--output=jsonpath={range .items[?(@.spec.type!=\"ClusterIP\")]}"
            + "{.metadata.namespace}/{.metadata.name} {.spec.ports[0].nodePort}{\"\\n\"}{end}";
    CommandResult result;
    try {
      result =
          commands.run(
              KUBECTL_LIMIT, Kubectl.command("get", "services", "--all-namespaces", output));
    } catch (IOException e) {
      // The controller asks again before it changes a service, and then reports the cause.
      return ABSENT;
    }
    return result.ok()
        ? new Fact.Names(result.output().lines().filter(line -> line.matches("\\S+ \\d+")).toList())
        : ABSENT;
  }

  private FactAnswer dataRecord() throws IOException {
    String text = DataRecord.text(view);
    DataRecord record;
    try {
      record = DataRecord.parse(text);
    } catch (IOException e) {
      // The controller parses the same text, and reports why it cannot be read.
      return new Fact.DataRecordText(text, List.of());
    }
    return new Fact.DataRecordText(
        text, List.copyOf(new DataGuard(record).outdated(view).keySet()));
  }

  /** Returns the real path that a link leads to; empty if it leads nowhere. */
  private String target(String link) {
    try {
      return Path.of("/")
          .resolve(root.toRealPath().relativize(root.resolve(link.substring(1)).toRealPath()))
          .toString();
    } catch (IOException e) {
      return "";
    }
  }
}
