package io.groundwork.controller.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests exec on bare hosts, with a password for sudo and without the inventory's archives. */
@Tag(Suite.HEALTH)
@OnLab(own = true)
class ExecIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String HANG = "echo begun; echo $$ >/run/hang; exec sleep 600";
  private static final String AWAIT_START =
      "timeout 60 sh -c 'until [ -s /run/hang ]; do sleep 0.1; done'";
  private static final String AWAIT_END =
      "timeout 20 tail --pid=$(cat /run/hang) -f /dev/null && rm /run/hang";

  private final SoftAssertions softly = new SoftAssertions();

  @TempDir private Path folder;
  private String inventory;

  @Test
  void aCommandRunsAsRootAndEndsWithTheRun(Lab lab) throws Exception {
    inventory =
        lab.up("2", "--sudo-password")
            .kafka4Inventory()
            .set("/components/jdk/archive", "/absent/jdk.tar.gz")
            .set("/components/kafka/archive", "/absent/kafka.tgz")
            .write()
            .toString();
    String password = Files.readString(lab.directory().resolve("sudo-password")).strip();

    String print = "id -un; printf '[%s]' \"$@\"";
    softly
        .assertThat(exec(0, "--", "sh", "-c", print, "sh", "ü $x", "", "@" + inventory, password))
        .contains("node1, node2 · exit 0\n| root\n| [ü $x][][@" + inventory + "][********]\n");
    softly.assertThat(run("history").out()).contains("exec sh -c");
    softly
        .assertThat(lab.asRoot("node2", "cat /var/lib/groundwork/runs/*"))
        .contains("sh -c")
        .doesNotContain(password);
    try (Stream<Path> logs = Files.list(folder.resolve("groundwork/runs"))) {
      assertThat(Files.readString(logs.findFirst().orElseThrow())).doesNotContain(password);
    }

    RunningCommand interrupted = start("exec", "--limit", "node1", "--", "sh", "-c", HANG);
    lab.asRoot("node1", AWAIT_START);
    softly.assertThat(exec(0, "--", "true")).contains("Succeeded on 2 of 2");
    interrupted.interrupt();
    softly.assertThat(interrupted.await(LIMIT).expectExit(130).out()).contains("| begun");
    lab.asRoot("node1", AWAIT_END);

    RunningCommand killed = start("exec", "--limit", "node1", "--", "sh", "-c", HANG);
    lab.asRoot("node1", AWAIT_START);
    killed.kill();
    lab.asRoot("node1", AWAIT_END);

    softly
        .assertThat(exec(3, "--timeout", "2s", "--", "sh", "-c", HANG))
        .contains("node1, node2 · stopped by --timeout or Ctrl-C\n| begun\n");
    lab.asRoot("node1", AWAIT_END);

    lab.kill("node2");
    softly
        .assertThat(exec(4, "--output", "json", "--", "no-such-program"))
        .contains("\"hosts\":[\"node1\"],\"exit\":127", "\"unreachable\":[\"node2\"]");
    softly.assertAll();
  }

  private String exec(int exit, String... arguments) {
    return run(join(Stream.of("exec"), arguments)).expectExit(exit).out();
  }

  private CommandOutput run(String... arguments) {
    return start(arguments).await(LIMIT);
  }

  private RunningCommand start(String... arguments) {
    return Groundwork.start(
        Map.of("XDG_STATE_HOME", folder.toString()), join(Stream.of("-i", inventory), arguments));
  }

  private static String[] join(Stream<String> first, String... rest) {
    return Stream.concat(first, Stream.of(rest)).toArray(String[]::new);
  }
}
