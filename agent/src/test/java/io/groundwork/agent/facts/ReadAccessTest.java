package io.groundwork.agent.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.FileOwners;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.node.TempNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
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
    FileOwners.set(store, 0, group);
    FileOwners.set(store.getParent(), 0, group);

    assertThat(access("/ssl/store.jks")).isEqualTo(expected(answer));
    assertThat(access("/ssl/missing")).isEqualTo(new FactAnswer.Absent());
  }

  @ParameterizedTest
  @CsvSource({"rwxr-xr-x, ''", "rwxr-x---, 500", "rwx------, denied"})
  void whatATakeoverWillCloseInTheConfigurationCountsAsClosed(String directory, String answer)
      throws IOException {
    Path secrets = Files.createDirectories(root.resolve("etc/no-such-service/secrets"));
    Files.writeString(root.resolve("etc/passwd"), "root:x:0:0::/root:/bin/sh\n");
    Files.writeString(secrets.resolve("jaas.conf"), "secret");
    Files.setPosixFilePermissions(secrets.getParent(), PosixFilePermissions.fromString(directory));
    FileOwners.set(secrets.getParent(), 0, 500);

    assertThat(access("/etc/no-such-service/secrets/jaas.conf")).isEqualTo(expected(answer));
  }

  @ParameterizedTest
  @CsvSource({"rwx--x--x, ''", "rwxr-x---, /data", "rwx------, /data"})
  void aDirectoryThatIsClosedToOthersIsNamed(String mode, String closed) throws IOException {
    Files.createDirectories(root.resolve("etc"));
    Files.writeString(root.resolve("etc/passwd"), "root:x:0:0::/root:/bin/sh\n");
    Path data = Files.createDirectory(root.resolve("data"));
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString(mode));
    var view = TempNode.view(root, new SystemCommands());

    assertThat(String.join(" ", ReadAccess.closedAncestors("no-such-service", "/data/a/b", view)))
        .isEqualTo(closed);
    assertThat(ReadAccess.closedAncestors("no-such-service", "/data", view)).isEmpty();
  }

  private FactAnswer access(String path) throws IOException {
    return ReadAccess.read(
        "no-such-service", path, root, TempNode.view(root, new SystemCommands()));
  }

  private static ReadAccess expected(String groups) {
    return new ReadAccess(
        !groups.equals("denied"),
        groups.matches("[0-9]+") ? List.of(Integer.valueOf(groups)) : List.of());
  }
}
