package io.groundwork.agent.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks whether a service that has no account yet could read a file of another installation. */
class ReadAccessTest {
  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "rwxr-xr-x, rw-r--r--, 500, ''",
    "rwxr-x---, rw-r-----, 500, 500",
    "rwxr-xr-x, rw-r-----, 0, denied",
    "rwxr-xr-x, rw-------, 500, denied",
    "rwx------, rw-r--r--, 500, denied"
  })
  void theModesOnTheWayDecide(String directory, String file, int group, String answer)
      throws IOException {
    Files.createDirectories(root.resolve("etc"));
    Files.writeString(root.resolve("etc/passwd"), "root:x:0:0::/root:/bin/sh\n");
    Path store = Files.createDirectory(root.resolve("ssl")).resolve("store.jks");
    Files.writeString(store, "secret");
    Files.setPosixFilePermissions(store, PosixFilePermissions.fromString(file));
    Files.setPosixFilePermissions(store.getParent(), PosixFilePermissions.fromString(directory));
    Files.setAttribute(store, "unix:gid", group);
    Files.setAttribute(store.getParent(), "unix:gid", group);
    String request = ReadAccess.evidence("no-such-service", "/ssl/store.jks");

    Map<String, Facts.FileFact> facts =
        new PathEvidence(root, new LiveView(root, new SystemCommands()), new SystemCommands())
            .of(
                List.of(request, ReadAccess.evidence("no-such-service", "/ssl/missing")),
                TimedReads.LIMIT)
            .existing();

    assertThat(facts).containsOnlyKeys(request);
    assertThat(facts.get(request).content()).isEqualTo(answer);
  }

  @ParameterizedTest
  @CsvSource({"rwxr-xr-x, ''", "rwxr-x---, 500", "rwx------, denied"})
  void whatATakeoverWillCloseInTheConfigurationCountsAsClosed(String directory, String answer)
      throws IOException {
    Path secrets = Files.createDirectories(root.resolve("etc/no-such-service/secrets"));
    Files.writeString(root.resolve("etc/passwd"), "root:x:0:0::/root:/bin/sh\n");
    Files.writeString(secrets.resolve("jaas.conf"), "secret");
    Files.setPosixFilePermissions(secrets.getParent(), PosixFilePermissions.fromString(directory));
    Files.setAttribute(secrets.getParent(), "unix:gid", 500);
    String request =
        ReadAccess.evidence("no-such-service", "/etc/no-such-service/secrets/jaas.conf");

    Map<String, Facts.FileFact> facts =
        new PathEvidence(root, new LiveView(root, new SystemCommands()), new SystemCommands())
            .of(List.of(request), TimedReads.LIMIT)
            .existing();

    assertThat(facts.get(request).content()).isEqualTo(answer);
  }
}
