package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks what an interrupted or failed run has left on a host. */
final class LeftoverFiles {
  private static final String FIND =
      "find /opt /etc /var/lib/groundwork \\( -name '*.groundwork-*' -o -name 'deliver.*' -o -name"
          + " '*.run.new' \\) -prune -printf '%m %f\\n'";

  /**
   * Fails unless all visible program directories are recorded, their links have targets, and unit
   * files are complete.
   */
  private static final String CHECK_COMPLETE =
      """
      for tree in /opt/kafka/[0-9]* /opt/jdk/[0-9]*; do
        test -f "/var/lib/groundwork/archives/$(echo "${tree#/}" | sed 's/-/--/g; s,/,-,g')"
      done
      for product in kafka jdk; do test -d "/opt/$product/current/"; done
      for unit in kafka kafka-controller; do
        tail -n 1 /etc/systemd/system/$unit.service | grep -qx 'WantedBy=multi-user.target'
      done
      grep -q '^num.io.threads=' /etc/kafka/server.properties
      """;

  private LeftoverFiles() {}

  /**
   * Waits until no agent is running. Then checks that all visible files are complete, and that
   * exactly the given temporary files remain.
   *
   * @param hidden mode and name of each temporary file, one per line
   */
  static void assertOnly(Lab lab, String node, String hidden) {
    lab.asRoot(node, FaultScenario.waitUntil("! pgrep -f " + FaultScenario.AGENT + " >/dev/null"));
    assertThat(lab.asRoot(node, FIND)).as("left on " + node).isEqualTo(hidden);
    lab.asRoot(node, CHECK_COMPLETE);
  }
}
