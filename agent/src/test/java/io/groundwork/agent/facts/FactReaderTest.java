package io.groundwork.agent.facts;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.resource.KafkaAcceptances;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FactReaderTest {
  @TempDir Path root;

  @Test
  void aPathIsAFileADirectoryALinkOrAbsent() throws IOException {
    put(root, "/data/myid", "3\n");
    Files.createSymbolicLink(root.resolve("data/link"), Path.of("myid"));

    Facts facts = read(root, PathState.of(List.of("/data", "/data/myid", "/data/link", "/none")));

    assertThat(facts.file("/data").entries()).containsExactly("link", "myid");
    assertThat(facts.smallText("/data/myid")).hasValue("3\n");
    assertThat(facts.answer(new PathState("/data/link")).linkTarget()).hasValue("/data/myid");
    assertThat(facts.answer(new PathState("/none"))).isEqualTo(new FactAnswer.Absent());
    assertThat(facts.exists("/none")).isFalse();
  }

  @Test
  void whatWasNotRequestedIsNotMissing() throws IOException {
    put(root, "/data/myid", "3\n");
    Facts facts = read(root, List.of(new PathState("/data/myid")));

    assertThat(facts.answer(new PathState("/none"))).isEqualTo(new FactAnswer.NotRequested());
    assertThatIllegalStateException()
        .isThrownBy(() -> facts.exists("/none"))
        .withMessageContaining("/none");
    assertThatIllegalStateException().isThrownBy(() -> facts.text(new WholeFile("/data/myid")));
    assertThatIllegalStateException().isThrownBy(() -> facts.lines("/data/myid"));
    assertThatIllegalStateException().isThrownBy(facts::diskContents);
  }

  @Test
  void aLargeFileIsNotEmpty() throws IOException {
    put(root, "/big", "x".repeat(5000));

    Facts facts = read(root, List.of(new PathState("/big"), new WholeFile("/big")));

    assertThat(facts.answer(new PathState("/big"))).isInstanceOf(FactAnswer.TooLarge.class);
    assertThat(facts.exists("/big")).isTrue();
    assertThat(facts.smallText("/big")).isEmpty();
    assertThat(facts.text(new WholeFile("/big"))).hasValue("x".repeat(5000));
    assertThat(facts.unreadable()).isEmpty();
  }

  @Test
  void thousandsOfUsedEntriesOfAcceptAreAllRead() throws IOException {
    Set<String> used =
        IntStream.range(0, 15_000)
            .mapToObj(number -> "topic-" + number + " retention.ms 86400000 1")
            .collect(Collectors.toSet());
    Files.writeString(root.resolve("accepted"), KafkaAcceptances.text(used));
    FileLines request = FileLines.all("/accepted");

    String text = read(root, List.of(request)).text(request).orElseThrow();

    assertThat(KafkaAcceptances.keys(text)).isEqualTo(used);
  }

  @Test
  void linesOfAHugeFileAreNotCutShort() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(root.resolve("huge").toFile(), "rw")) {
      file.setLength(FactReader.MAX_FILE + 1);
    }

    assertThat(read(root, List.of(new FactRequest.FileReadable("/huge"))).unreadable()).isEmpty();
    assertThat(read(root, List.of(FileLines.all("/huge"))).unreadable())
        .containsExactly(
            new UnreadablePath(
                "/huge", UnreadablePath.Cause.TOO_LARGE, "/huge: larger than 16 MiB"));
  }

  @Test
  void eachRequestGetsOnlyItsOwnLines() throws IOException {
    put(root, "/etc/a.cfg", "password=x\nserver.1=a\n server.2=b\nport=1\nserver.3=c\n");
    FileLines servers = new FileLines("/etc/a.cfg", "server.");
    FileLines port = new FileLines("/etc/a.cfg", "port");
    FileLines none = new FileLines("/etc/a.cfg", "x");
    FileLines missing = new FileLines("/etc/none", "port");
    var ports = new FactRequest.DirectoryLines("/etc", "port");

    Facts facts = read(root, List.of(servers, port, none, missing, ports));

    assertThat(facts.text(servers)).hasValue("server.1=a\nserver.3=c");
    assertThat(facts.text(port)).hasValue("port=1");
    assertThat(facts.text(none)).hasValue("");
    assertThat(facts.text(missing)).isEmpty();
    assertThat(facts.find(ports).orElseThrow().byPath().get("/etc/a.cfg").optionalText())
        .hasValue("port=1");
    assertThat(facts.toString()).doesNotContain("password");
  }

  @Test
  void noCharacterOfAPathHasAMeaning() throws IOException {
    List<String> paths = List.of("/disk#1/myid", "/a/*/b", "/bin/rm --version");
    for (String path : paths) {
      put(root, path, path);
    }

    Facts facts = read(root, PathState.of(paths));

    assertThat(paths).allSatisfy(path -> assertThat(facts.smallText(path)).hasValue(path));
  }

  @Test
  void programsThatExistAreAskedForTheirVersion() throws IOException {
    put(root, "/usr/bin/kubelet", "");
    var kubelet = new FactRequest.ProgramVersion("/usr/bin/kubelet");
    var none = new FactRequest.ProgramVersion("/usr/bin/none");

    Facts facts = read(root, List.of(kubelet, none));

    assertThat(facts.text(kubelet)).hasValue("ran /usr/bin/kubelet --version");
    assertThat(facts.text(none)).isEmpty();
  }

  /**
   * No process has memory at address 0, so this file opens and then fails like one on a dead disk.
   */
  @Test
  void anErrorWhileAFileIsReadNamesTheFile() throws IOException {
    Facts facts =
        read(
            Path.of("/"),
            List.of(new FileLines("/proc/self/mem", "node.id"), new PathState("/proc/uptime")));

    assertThat(facts.exists("/proc/uptime")).isTrue();
    assertThat(facts.unreadable())
        .containsExactly(
            new UnreadablePath(
                "/proc/self/mem", UnreadablePath.Cause.DEAD, "/proc/self/mem: Input/output error"));
  }

  @Test
  void aDataDirectoryThatCannotBeReadIsNotMissing() throws IOException {
    Files.createSymbolicLink(root.resolve("data"), Path.of("data"));
    var gone = new FactRequest.DataState("/gone");

    Facts facts = read(root, List.of(new FactRequest.DataState("/data"), gone));

    assertThat(facts.answer(gone)).isInstanceOf(Fact.Data.class);
    assertThat(facts.unreadable()).extracting(UnreadablePath::path).containsExactly("/data");
  }

  /** No locale can express half of a surrogate pair. */
  @Test
  void aNameThatTheLocaleCannotExpressIsNoFaultOfTheDisk() throws IOException {
    String path = "/srv/\ud800";

    assertThat(read(root, List.of(new FactRequest.FileReadable(path))).unreadable()).isEmpty();
    assertThat(read(root, List.of(new PathState(path))).unreadable())
        .extracting(UnreadablePath::isFaultOfFileSystem)
        .containsExactly(false);
  }

  /** Returns the facts as the controller gets them, where equal requests find an answer. */
  private static Facts read(Path root, List<FactRequest<?>> requests) throws IOException {
    Facts facts =
        new FactsCollector(
                root, (limit, argv) -> new CommandResult(0, "ran " + String.join(" ", argv)))
            .collect(requests);
    return facts.with(facts.listeners(), new HashMap<>(facts.answers()), facts.former());
  }
}
