package io.groundwork.agent.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.NeedsRoot;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ToolAnswer;
import io.groundwork.agent.query.ToolQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NeedsRoot
@Timeout(60)
class ToolQueriesTest {
  private static final ToolQuery.Login OPEN = new ToolQuery.Login(Map.of(), Map.of(), null);

  @TempDir Path cache;
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder err = new StringBuilder();
  private final ToolQueries tool =
      new ToolQueries(
          query -> new ToolAnswer.Credentials(Map.of("ssl.keystore.location", cache + "/key")));

  @BeforeEach
  void letTheToolEnterTheCache() throws IOException {
    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Answer start(String script, ToolQuery.Login login) {
    List<String> argv = List.of("/bin/sh", "-c", script);
    return tool.answer(new ToolQuery.Start(argv, "/jdk", cache.toString(), login));
  }

  private ToolAnswer.Output read() {
    var output = (ToolAnswer.Output) tool.answer(new ToolQuery.Read());
    for (ToolAnswer.Piece piece : output.pieces()) {
      (piece.channel() == ToolAnswer.Channel.STDOUT ? out : err)
          .append(new String(piece.bytes(), UTF_8));
    }
    return output;
  }

  private int exit() {
    Integer exit = null;
    while (exit == null) {
      exit = read().exit();
    }
    return exit;
  }

  @Test
  void inputOutputAndTheExitCodePassThrough() {
    start("cat /dev/stdin; seq 900000; echo failed >&2; exit 7", OPEN);
    tool.answer(new ToolQuery.Write("first\n".getBytes(UTF_8)));
    tool.answer(new ToolQuery.Write(new byte[0]));

    assertThat(exit()).isEqualTo(7);
    assertThat(out.toString().lines()).hasSize(900_001).startsWith("first").endsWith("900000");
    assertThat(err).hasToString("failed\n");
  }

  @Test
  void theToolReadsACopyOfTheBrokersKeyButNotTheKeyItself() throws IOException {
    Path key = Files.writeString(cache.resolve("key"), "plum\n");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
    start(
        "cat /dev/fd/3 /dev/fd/4; readlink /dev/fd/4; cat " + key,
        new ToolQuery.Login(Map.of(), Map.of(), "BROKER"));

    assertThat(exit()).isEqualTo(1);
    assertThat(out).contains("ssl.keystore.location=/dev/fd/4\nplum\n").endsWith("(deleted)\n");
    assertThat(err).contains("Permission denied");
  }

  @Test
  void javaDoesNotWarnWhenAToolLoadsANativeLibrary() throws IOException {
    Path source =
        Files.writeString(
            cache.resolve("Codec.java"), "void main() { System.loadLibrary(\"zip\"); }");
    String java = System.getProperty("java.home") + "/bin/java";
    start(java + " $KAFKA_JVM_PERFORMANCE_OPTS " + source, OPEN);

    assertThat(exit()).as(err.toString()).isZero();
    assertThat(err).isEmpty();
  }

  @Test
  void neitherAChildNorATemporaryFileOutlastsTheTool() {
    start("touch ${KAFKA_OPTS#*=}/a && { sleep 600 & }", OPEN);

    // The child has the output open, so that ends only with it.
    assertThat(exit()).isZero();
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void anInterruptEndsTheToolEvenIfSigintIsIgnored() {
    start("echo begun; exec sleep 600", OPEN);
    while (out.isEmpty()) {
      read();
    }
    tool.answer(new ToolQuery.Interrupt());

    // Which signal it takes depends on how the tests were started.
    assertThat(exit()).isIn(130, 143);
  }

  @Test
  void aMissingScriptOrKeyIsNamed() {
    var absent = new ToolQuery.Start(List.of("/opt/kafka-groups.sh"), "/jdk", "/tmp", OPEN);

    assertThat(tool.answer(absent).toString()).contains("/opt/kafka-groups.sh does not exist");
    assertThat(start("true", new ToolQuery.Login(Map.of(), Map.of(), "BROKER")).toString())
        .contains("/key is missing");
  }
}
