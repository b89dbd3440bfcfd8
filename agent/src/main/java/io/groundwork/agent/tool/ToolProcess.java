package io.groundwork.agent.tool;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.ToolAnswer;
import io.groundwork.agent.query.ToolAnswer.Channel;
import io.groundwork.agent.query.ToolAnswer.Piece;
import io.groundwork.agent.query.ToolQuery;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running client tool.
 *
 * <p>It runs under a user id that has no account and owns nothing. Its login consists of deleted
 * files in memory, which only its own descriptors keep. A guard waits for the end of a pipe from
 * the agent, so the tool and its login are gone however the agent ends.
 */
final class ToolProcess {
  /** Takes the folder of the login, the temporary folder, and the command. */
  private static final String START =
      """
      set -e
      trap 'exit 3' EXIT
      read -r guarded
      id=60706
      while getent passwd $id || getent group $id; do id=$((id + 1)); done >/dev/null
      cd "$1"
      chown $id:$id * /dev/stdin /dev/stdout /dev/stderr
      for n in *; do eval "exec $n<$n"; done
      cd /
      rm -r "$1"
      # On a full disk, all but the compression libraries still works.
      if mkdir -m 700 "$2"; then chown $id:$id "$2"; fi
      # Without memory, the kernel is to kill the tool before the broker.
      echo 1000 >/proc/self/oom_score_adj
      shift 2
      exec setpriv --reuid=$id --regid=$id --clear-groups --no-new-privs "$@"
      """;

  /** Takes the two folders. Reads the tool's process group, and then a line for each Ctrl-C. */
  private static final String GUARD =
      """
      # Below an sshd that a script has started in the background, all processes ignore INT.
      if sh -c 'kill -s INT $$'; then signal=TERM; else signal=INT; fi
      trap '' HUP INT TERM
      if read -r group; then
        while read -r line; do kill -s $signal -- -$group; done
        kill -s TERM -- -$group
        for i in 1 2 3 4 5; do kill -s 0 -- -$group || break; sleep 1; done
        kill -s KILL -- -$group
      fi
      rm -rf "$@"
      """;

  private static final int PIECE_BYTES = 16 << 10;
  private static final int MOST_PIECES = 128;
  private static final int WAIT_SECONDS = 5;

  /** Ends a wait for output when the tool has ended. */
  private static final Piece END = new Piece(Channel.STDOUT, new byte[0]);

  private final Process process;
  private final Process guard;

  /** While it is full, the tool waits, as it would for a slow reader of its pipe. */
  private final BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(MOST_PIECES);

  private volatile @Nullable IOException failure;

  private ToolProcess(Process process, Process guard) {
    this.process = process;
    this.guard = guard;
  }

  /**
   * Starts a tool.
   *
   * @param files the contents of its login by the numbers of their descriptors, from 3 to 9
   */
  static ToolProcess start(ToolQuery.Start query, Map<Integer, byte[]> files) throws IOException {
    String name = "groundwork-tool-" + UUID.randomUUID();
    Path login = Path.of("/run", name);
    String tmp = query.cache() + "/" + name;
    List<String> folders = List.of(login.toString(), tmp);
    Process guard =
        shell(GUARD, folders, List.of())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      Files.createDirectory(
          login,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      for (Map.Entry<Integer, byte[]> file : files.entrySet()) {
        Files.write(login.resolve(file.getKey().toString()), file.getValue());
      }
      ProcessBuilder builder = shell(START, folders, query.argv());
      builder.environment().putAll(environment(query.javaHome(), tmp));
      ToolProcess tool = new ToolProcess(builder.start(), guard);
      sendLine(guard, Long.toString(tool.pid()));
      sendLine(tool.process, "guarded");
      DaemonThreads.start("tool", tool::follow);
      return tool;
    } catch (IOException e) {
      guard.getOutputStream().close();
      throw e;
    }
  }

  private static ProcessBuilder shell(String script, List<String> folders, List<String> command)
      throws IOException {
    List<String> argv = new ArrayList<>(List.of("setsid", "sh", "-c", script, "groundwork"));
    argv.addAll(folders);
    argv.addAll(command);
    return SystemCommands.builder(argv).redirectInput(ProcessBuilder.Redirect.PIPE);
  }

  /** Returns the variables that Kafka's scripts read. */
  private static Map<String, String> environment(String javaHome, String tmp) {
    return Map.of(
        "JAVA_HOME",
        javaHome,
        "LC_ALL",
        Objects.requireNonNullElse(System.getenv("LC_ALL"), "C"),
        "KAFKA_HEAP_OPTS",
        "-Xmx256m",
        "KAFKA_JVM_PERFORMANCE_OPTS",
        "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+ExitOnOutOfMemoryError"
            // Java 25 warns when a codec loads its library. Java 8 and 11 lack the option.
            + " -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED",
        // Without a value, the scripts open JMX for the other users of the machine.
        "KAFKA_JMX_OPTS",
        "-XX:+DisableAttachMechanism",
        "KAFKA_OPTS",
        "-Djava.io.tmpdir=" + tmp);
  }

  private static void sendLine(Process process, String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    process.getOutputStream().flush();
  }

  long pid() {
    return process.pid();
  }

  /** Adds to the input, or ends it if there are no bytes. */
  void write(byte[] bytes) throws IOException {
    OutputStream input = process.getOutputStream();
    input.write(bytes);
    input.flush();
    if (bytes.length == 0) {
      input.close();
    }
  }

  void interrupt() throws IOException {
    sendLine(guard, "interrupt");
  }

  /** Returns the next output; none if the tool stays silent for some seconds. */
  ToolAnswer.Output read() throws IOException, InterruptedException {
    List<Piece> next = new ArrayList<>();
    Piece first = pieces.poll(WAIT_SECONDS, TimeUnit.SECONDS);
    if (first != null) {
      next.add(first);
      pieces.drainTo(next, MOST_PIECES);
    }
    IOException lost = failure;
    if (lost != null) {
      throw lost;
    }
    return new ToolAnswer.Output(next, next.contains(END) ? process.exitValue() : null);
  }

  /** Collects the output, and marks its end once the guard has cleaned up. */
  private void follow() {
    Thread out =
        DaemonThreads.start("stdout", () -> copy(process.getInputStream(), Channel.STDOUT));
    Thread err =
        DaemonThreads.start("stderr", () -> copy(process.getErrorStream(), Channel.STDERR));
    try {
      process.waitFor();
      guard.getOutputStream().close();
      guard.waitFor();
      out.join();
      err.join();
      pieces.put(END);
    } catch (IOException | InterruptedException e) {
      failure = new IOException("the end of the tool is unknown: " + e, e);
    }
  }

  private void copy(InputStream from, Channel channel) {
    byte[] buffer = new byte[PIECE_BYTES];
    try {
      for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
        pieces.put(new Piece(channel, Arrays.copyOf(buffer, count)));
      }
    } catch (IOException | InterruptedException e) {
      failure = new IOException("the output of the tool was lost: " + e, e);
    }
  }
}
