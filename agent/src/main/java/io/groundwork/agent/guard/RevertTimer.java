package io.groundwork.agent.guard;

import io.groundwork.agent.node.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A timer on the node that reverts a change unless it is confirmed in time. It is started before
 * the change. It runs in systemd, and needs neither the agent nor a connection. Its units are in
 * /run, so they do not survive a reboot. So it must guard only changes that a reboot reverts, too.
 *
 * @param name name of the guard: {@code firewall}
 */
public record RevertTimer(String name) {

  /** Time in seconds in which the change must be confirmed. */
  public static final int SECONDS = 60;

  /** Exists on every system that runs systemd, see sd_booted(3). */
  private static final String DIRECTORY = "/run/systemd/system/";

  private static final Duration LIMIT = Duration.ofSeconds(90);

  String service() {
    return "groundwork-undo-" + name + ".service";
  }

  String timer() {
    return "groundwork-undo-" + name + ".timer";
  }

  List<String> files() {
    return List.of(DIRECTORY + service(), DIRECTORY + timer());
  }

  /**
   * Starts the timer. An earlier one is replaced.
   *
   * @param undo commands that restore the former state; all are run, even if some fail
   */
  public void arm(Node node, List<List<String>> undo) throws IOException {
    if (node.stat(files().get(0)) != null) {
      run(node, List.of("systemctl", "stop", timer(), service()));
    }
    write(node, files().get(0), UndoUnits.service(name, undo));
    write(node, files().get(1), UndoUnits.timer(name, SECONDS));
    run(node, List.of("systemctl", "daemon-reload"));
    run(node, List.of("systemctl", "start", timer()));
  }

  private static void write(Node node, String path, String text) throws IOException {
    node.write(path, text.getBytes(StandardCharsets.UTF_8), 0, 0, 0644);
  }

  private static void run(Node node, List<String> argv) throws IOException {
    node.run(LIMIT, argv)
        .orThrow(
            String.join(" ", argv)
                + " failed, so the change was not made, because it could not be reverted");
  }

  /** Creates the systemd units that revert a change. */
  static final class UndoUnits {
    private static final String HEAD =
        "# Written by Groundwork: takes back a change that nobody confirmed. Gone with a reboot.\n";

    private UndoUnits() {}

    /**
     * Returns the service. It stays active after it ran, which shows that the change was reverted.
     */
    static String service(String name, List<List<String>> undo) {
      StringBuilder text = new StringBuilder(HEAD);
      text.append("[Unit]\nDescription=Take back Groundwork's change of ").append(name);
      text.append(": nobody confirmed it\n\n[Service]\nType=oneshot\nRemainAfterExit=yes\n");
      for (List<String> argv : undo) {
        // env searches the program in PATH, since systemd before 239 requires an absolute path
        // here.
        text.append("ExecStart=-/usr/bin/env ");
        text.append(argv.stream().map(UndoUnits::quoted).collect(Collectors.joining(" ")));
        text.append('\n');
      }
      return text.toString();
    }

    static String timer(String name, int seconds) {
      return HEAD
          + "[Unit]\nDescription=Time to confirm Groundwork's change of "
          + name
          + "\n\n[Timer]\nOnActiveSec="
          + seconds
          + "\nAccuracySec=1s\n";
    }

    /** Quotes an argument according to systemd.service(5). */
    static String quoted(String argument) {
      return '"'
          + argument
              .replace("\\", "\\\\")
              .replace("\"", "\\\"")
              .replace("\n", "\\n")
              .replace("%", "%%")
              .replace("$", "$$")
          + '"';
    }
  }
}
