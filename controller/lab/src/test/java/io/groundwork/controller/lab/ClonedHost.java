package io.groundwork.controller.lab;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Gives a host what a clone of another host would have, taken while that one runs. It keeps its
 * address and its host key.
 */
public record ClonedHost(Lab lab, String name) {
  /** Lists what is replaced. Groundwork sends its own programs again. */
  private static final String PATHS =
      """
      cd /
      shopt -s nullglob
      paths=({etc,var/lib,etc/systemd/system,etc/systemd/system/multi-user.target.wants}/{kafka,zookeeper}*)
      for record in var/lib/groundwork/*; do [[ $record =~ /(agent|probe|lock)$ ]] || paths+=("$record"); done
      """;

  private static final String UNITS =
      "$(cd /etc/systemd/system; ls -d {kafka,zookeeper}*.service 2>/dev/null || true)";

  /**
   * Replaces its services, their data and Groundwork's records. The services do not start.
   *
   * @param further paths below the root, without the first slash
   */
  public ClonedHost from(String original, String... further) {
    lab.asRoot(
        name,
        "for unit in %s; do systemctl stop $unit; done\n%srm -rf \"${paths[@]}\""
            .formatted(UNITS, PATHS));
    // tar exits with 1 if a file has changed meanwhile.
    String pack =
        PATHS
            + "tar --sparse --ignore-failed-read -cf - \"${paths[@]}\" %s || [ $? = 1 ]"
                .formatted(String.join(" ", further));
    RunningCommand.start(
            Map.of(),
            List.of(
                "bash",
                "-o",
                "pipefail",
                "-c",
                "\"$0\" --name \"$1\" enter \"$2\" bash -c \"$4\" | \"$0\" --name \"$1\" enter \"$3\" tar -C / --numeric-owner -xf -",
                Lab.sources().resolve("vagrant/nspawn/lab").toString(),
                lab.directory().getFileName().toString(),
                original,
                name,
                pack))
        .await(Duration.ofMinutes(3))
        .expectExit(0);
    lab.asRoot(name, "systemctl daemon-reload");
    return this;
  }

  /** Starts the original's services, as the first boot does. They may fail. */
  public void boot() {
    lab.asRoot(name, "systemctl start --no-block " + UNITS);
  }
}
