package io.groundwork.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.NeedsRoot;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a service user cannot misdirect writes by root, for example with links placed in
 * directories that the user owns.
 */
class LiveNodeTest {
  private static final int SERVICE = 4242;

  @TempDir Path root;
  LiveNode node;

  @BeforeEach
  void setUp() throws IOException {
    node =
        new TempNode(
            root,
            (limit, argv) -> {
              throw new AssertionError("not scripted: " + argv);
            },
            digest -> {
              throw new AssertionError("not scripted");
            },
            query -> {
              throw new AssertionError("not scripted");
            });
    Files.createDirectories(at("/data/own"));
    Files.createDirectories(at("/etc"));
    Files.writeString(at("/etc/shadow"), "root's");
    setOwner("/data", 0, "rwxr-xr-x");
    setOwner("/data/own", SERVICE, "rwxr-xr-x");
  }

  @Test
  void aFileIsWrittenWithOwnerAndMode() throws IOException {
    write("/data/own/myid", "1");
    assertThat(at("/data/own/myid")).hasContent("1");
    PathStatus pathStatus = node.stat("/data/own/myid");
    assertThat(pathStatus.uid()).isEqualTo(SERVICE);
    assertThat(pathStatus.gid()).isEqualTo(SERVICE);
    assertThat(pathStatus.mode()).isEqualTo(0640);
    assertNothingLeft("/data/own", "myid");
  }

  @Test
  void aLinkInPlaceOfAFileIsReplaced() throws IOException {
    Files.createSymbolicLink(at("/data/own/myid"), Path.of("../../etc/shadow"));
    write("/data/own/myid", "1");
    assertThat(at("/etc/shadow")).hasContent("root's");
    assertThat(Files.isSymbolicLink(at("/data/own/myid"))).isFalse();
  }

  @Test
  @NeedsRoot
  void aServicesLinkInAPathIsRejected() throws IOException {
    Files.createSymbolicLink(at("/data/own/sub"), at("/etc"));
    assertThatThrownBy(() -> write("/data/own/sub/x", "1"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("/data/own/sub is a link");
    assertThatThrownBy(() -> node.makeDirectory("/data/own/sub/d", SERVICE, SERVICE, 0755))
        .hasMessageContaining("is a link");
    assertThatThrownBy(() -> node.link("/data/own/sub/l", "x")).hasMessageContaining("is a link");
    assertThatThrownBy(() -> node.delete("/data/own/sub/shadow")).hasMessageContaining("is a link");
    assertThatThrownBy(() -> node.stage("/data/own/sub/s")).hasMessageContaining("is a link");
    assertNothingLeft("/etc", "shadow");
  }

  @Test
  @NeedsRoot
  void nothingIsReadThroughAServicesLink() throws IOException {
    Files.createSymbolicLink(at("/data/own/log"), at("/etc/shadow"));
    Files.createSymbolicLink(at("/data/own/sub"), at("/etc"));
    for (String path : List.of("/data/own/log", "/data/own/sub/shadow")) {
      assertThatThrownBy(() -> node.read(path, 100)).hasMessageContaining("is a link");
      assertThatThrownBy(() -> node.readEnd(path, 100)).hasMessageContaining("is a link");
    }
    assertThatThrownBy(() -> node.hasSameContent("/data/own/sub/shadow", "/etc/shadow"))
        .hasMessageContaining("is a link");
    assertThatThrownBy(() -> node.list("/data/own/sub")).hasMessageContaining("is a link");
  }

  @Test
  void aNamedPipeIsNotRead() throws Exception {
    assertThat(new ProcessBuilder("mkfifo", at("/data/own/log").toString()).start().waitFor())
        .isZero();
    assertThatThrownBy(() -> node.read("/data/own/log", 100)).hasMessageContaining("is not read");
  }

  @Test
  void linksOfRootAreFollowedWhenReading() throws IOException {
    Files.createDirectories(at("/usr/lib"));
    Files.writeString(at("/usr/lib/os-release"), "ID=debian\n");
    Files.createSymbolicLink(at("/etc/os-release"), Path.of("../usr/lib/os-release"));
    Files.createSymbolicLink(at("/config"), Path.of("etc"));
    assertThat(node.read("/config/os-release", 9)).asString().isEqualTo("ID=debian");
    assertThat(node.readEnd("/etc/os-release", 4)).asString().isEqualTo("ian\n");
    assertThat(node.hasSameContent("/config/shadow", "/etc/shadow")).isTrue();
    assertThat(node.list("/config")).containsExactly("os-release", "shadow");
  }

  @Test
  void aLinkInAWorldWritableDirectoryIsRejected() throws IOException {
    Files.createDirectories(at("/tmp"));
    setOwner("/tmp", 0, "rwxrwxrwx");
    Files.createSymbolicLink(at("/tmp/sub"), at("/etc"));
    assertThatThrownBy(() -> write("/tmp/sub/x", "1")).hasMessageContaining("is a link");
  }

  @Test
  @NeedsRoot
  void linksOfRootAreFollowedWhenWriting() throws IOException {
    Files.createDirectories(at("/big/opt"));
    Files.createSymbolicLink(at("/opt"), Path.of("big/../big/opt"));
    Files.createSymbolicLink(at("/opt2"), Path.of("/opt"));
    write("/opt2/x", "1");
    assertThat(at("/big/opt/x")).hasContent("1");
  }

  @Test
  void circularLinksAreRejected() throws IOException {
    Files.createSymbolicLink(at("/a"), Path.of("b"));
    Files.createSymbolicLink(at("/b"), Path.of("a"));
    assertThatThrownBy(() -> write("/a/x", "1")).hasMessageContaining("too many links");
  }

  @Test
  void aLinkWithTheNameOfTheTemporaryFileIsNotFollowed() throws IOException {
    Files.createSymbolicLink(at("/data/own/.myid.groundwork-new"), at("/etc"));
    write("/data/own/myid", "1");
    assertNothingLeft("/etc", "shadow");
    assertNothingLeft("/data/own", "myid");
  }

  @Test
  void ownerAndModeAreNotSetThroughALink() throws IOException {
    Files.createSymbolicLink(at("/data/own/x"), at("/etc/shadow"));
    assertThatThrownBy(() -> node.chown("/data/own/x", SERVICE, SERVICE))
        .hasMessageContaining("is a link");
    assertThatThrownBy(() -> node.chmod("/data/own/x", 0777)).hasMessageContaining("is a link");
    assertThat(node.stat("/etc/shadow").uid()).isZero();
  }

  @Test
  void aDirectoryIsNotCreatedThroughALink() throws IOException {
    Files.createSymbolicLink(at("/data/own/logs"), at("/etc"));
    assertThatThrownBy(() -> node.makeDirectory("/data/own/logs", SERVICE, SERVICE, 0755))
        .isInstanceOf(IOException.class);
    assertThat(node.stat("/etc").uid()).isZero();
    assertNothingLeft("/data/own", "logs");
  }

  @Test
  void aDirectoryIsCreatedWithOwnerAndMode() throws IOException {
    node.makeDirectory("/data/own/logs", SERVICE, SERVICE, 0750);
    PathStatus pathStatus = node.stat("/data/own/logs");
    assertThat(pathStatus.isDirectory()).isTrue();
    assertThat(pathStatus.uid()).isEqualTo(SERVICE);
    assertThat(pathStatus.mode()).isEqualTo(0750);
    assertNothingLeft("/data/own", "logs");
  }

  @Test
  @NeedsRoot
  void setgidIsRejectedInAServicesDirectory() throws IOException {
    node.makeDirectory("/data/shared", 0, SERVICE, 02770);
    assertThat(node.stat("/data/shared").mode()).isEqualTo(02770);
    assertThatThrownBy(() -> node.makeDirectory("/data/own/shared", 0, SERVICE, 02770))
        .hasMessageContaining("cannot be set safely");
    assertNothingLeft("/data/own");
  }

  @Test
  void aLinkIsReplacedAtomically() throws IOException {
    node.link("/data/current", "1.0");
    node.link("/data/current", "2.0");
    assertThat(node.readLink("/data/current")).isEqualTo("2.0");
    assertNothingLeft("/data", "current", "own");
  }

  @Test
  void aNewFileIsReadableOnlyByRootFromTheStart() throws IOException {
    try (SafeDirectory directory = SafeWalk.open(root, "/data/own")) {
      directory.create("secret", "geheim".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(node.stat("/data/own/secret").mode()).isEqualTo(0600);
    assertThat(node.stat("/data/own/secret").uid()).isZero();
  }

  @Test
  void aMissingDirectoryIsReported() {
    assertThatThrownBy(() -> write("/data/none/x", "1"))
        .isInstanceOf(NoSuchFileException.class)
        .hasMessage("/data/none");
  }

  @Test
  void pathsWithParentReferencesAreRejected() {
    assertThatThrownBy(() -> node.read("/data/own/../../etc/shadow", 1)).hasMessageContaining("..");
    assertThatThrownBy(() -> write("/data/../etc/x", "1")).hasMessageContaining("..");
    assertThatThrownBy(() -> write("etc/x", "1")).hasMessageContaining("not a valid path");
  }

  private void write(String path, String content) throws IOException {
    node.write(path, content.getBytes(StandardCharsets.UTF_8), SERVICE, SERVICE, 0640);
  }

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }

  private void setOwner(String path, int uid, String mode) throws IOException {
    Files.setPosixFilePermissions(at(path), PosixFilePermissions.fromString(mode));
    FileOwners.set(at(path), uid, uid);
  }

  private void assertNothingLeft(String directory, String... but) throws IOException {
    try (Stream<Path> left = Files.list(at(directory))) {
      assertThat(left.map(p -> p.getFileName().toString())).containsExactlyInAnyOrder(but);
    }
  }
}
