package io.groundwork.controller.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.diagnosis.Sign;
import io.groundwork.controller.diagnosis.KnownCauses.Cause;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks every known cause against an original message of the software. */
class KnownCausesTest {

  static Stream<String> names() {
    return KnownCauses.builtIn().all().stream().filter(row -> row.sign() == null).map(Cause::name);
  }

  @ParameterizedTest
  @MethodSource("names")
  void originalMessagesAreRecognizedAndExplained(String name) {
    RecognizedCause found = KnownCauses.builtIn().find(message(name)).orElseThrow();
    assertThat(found.name()).isEqualTo(name);
    assertThat(found.meaning()).isNotBlank().doesNotContain("${").doesNotEndWith(".");
    assertThat(found.next()).doesNotContain("${").endsWith(".");
    assertThat(message(name)).contains(found.line());
  }

  @Test
  void theWordingOfSystemd219IsRecognized() {
    KnownCauses causes = KnownCauses.builtIn();
    assertThat(causes.find("start request repeated too quickly for kafka.service"))
        .map(RecognizedCause::name)
        .contains("unit-start-limit");
    assertThat(causes.find("kafka.service: control process exited, code=exited status=1"))
        .map(RecognizedCause::name)
        .contains("unit-command-before-start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", ". Do anything.", "\nkafka.service: Failed"})
  void theDataGuardIsRecognizedByItsTagInAnyWords(String rest) {
    RecognizedCause found =
        KnownCauses.builtIn().find("data-gone: log.1 fehlt" + rest).orElseThrow();

    assertThat(found.name()).isEqualTo("data-guard-closed");
    assertThat(found.meaning()).endsWith(": log.1 fehlt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Cannot write to data", "Cannot write to snap", "Unable to create snap"})
  void eachDirectoryThatZooKeeperCannotWriteIsNamed(String words) {
    assertThat(KnownCauses.builtIn().find(words + " directory /srv/zk/version-2"))
        .map(RecognizedCause::meaning)
        .contains("ZooKeeper cannot write to /srv/zk/version-2");
  }

  @Test
  void theAdvisedRebuildNamesTheHost() {
    assertThat(recognize("snapshot-missing").nextOn("k7")).contains("rebuild --host k7'");
  }

  @Test
  void aClassForANewerJavaIsNamedSinceItMayBeFromAPlugin() {
    RecognizedCause found = recognize("java-too-old");

    assertThat(found.meaning()).contains("too old for New, which needs class file version 69");
    assertThat(found.next()).contains("plug-in");
  }

  @Test
  void namesAreUnique() {
    assertThat(names()).doesNotHaveDuplicates();
  }

  @Test
  void detailsOfTheMessageAppearInTheExplanation() {
    RecognizedCause found = recognize("foreign-cluster");
    assertThat(found.meaning())
        .isEqualTo(
            "according to /var/lib/kafka/meta.properties, the data belongs to Kafka cluster"
                + " Uyx4Ao2aTQ6Ocr1ZPD0MHw, but this cluster is 0vHteONKQe-N1U1BqBMFog");
    assertThat(found.line()).startsWith("java.lang.RuntimeException: Invalid cluster.id in:");
    assertThat(recognize("broker-port-in-use").meaning())
        .isEqualTo("127.0.0.1:9101 is in use by another process");
    assertThat(recognize("controller-unreachable").meaning())
        .isEqualTo("the controller at node2/10.77.0.12:9093 does not answer");
    assertThat(recognize("permission-denied").meaning())
        .isEqualTo("the user of the service has no permission for /var/lib/kafka/meta.properties");
    assertThat(recognize("zookeeper-setting").meaning())
        .isEqualTo("ZooKeeper rejected /etc/zookeeper/zoo.cfg: For input string: \"21x81\"");
  }

  @Test
  void aFullDiskIsReportedWithItsPathForAnyMessage() {
    Map<String, String> disk =
        Map.of("path", "/data/kafka", "free", "0 MB", "size", "2000 MB", "at", "/data, /dev/vdb");
    RecognizedCause full = seeing(Sign.Kind.FILE_SYSTEM_FULL, disk);
    assertThat(full.meaning())
        .isEqualTo("the disk is full: /data/kafka has 0 MB free of 2000 MB, on /data, /dev/vdb");
    assertThat(full.isPermanent()).isTrue();
  }

  @Test
  void theAdviceForAStoppedKubeletNamesTheCommandThatStartsIt() {
    assertThat(seeing(Sign.Kind.UNIT_STOPPED, Map.of("unit", "kubelet.service")).next())
        .contains("'systemctl start kubelet.service'");
  }

  @Test
  void ordinaryMessagesHaveNoCause() {
    assertThat(KnownCauses.builtIn().find(message("nothing-known"))).isEmpty();
  }

  @Test
  void templateMarksInAMessageAreText() {
    String text = "org.apache.kafka.common.config.ConfigException: Invalid value ${why} $1 \\";
    assertThat(KnownCauses.builtIn().find(text).orElseThrow().meaning())
        .isEqualTo("Kafka rejected a setting: Invalid value ${why} $1 \\");
  }

  @Test
  void onlyCausesThatNoRestartFixesArePermanent() {
    assertThat(recognize("foreign-cluster").isPermanent()).isTrue();
    assertThat(recognize("kafka-setting").isPermanent()).isTrue();
    assertThat(recognize("java-too-old").isPermanent()).isTrue();

    // Each of these may have disappeared when systemd starts the service again.
    for (String name :
        List.of(
            "broker-id-registered",
            "broker-id-registered-with-controllers",
            "controller-unreachable",
            "quorum-without-majority",
            "zookeeper-unreachable",
            "disk-full")) {
      assertThat(recognize(name).isPermanent()).as(name).isFalse();
    }
    String registered =
        "java.lang.IllegalArgumentException: requirement failed: Configured end points"
            + " 10.0.0.1:9092 in advertised listeners are already registered by broker 1";
    assertThat(KnownCauses.builtIn().find(registered)).isEmpty();
  }

  @Test
  void theQuotedLineIsLimited() {
    String text = "No space left on device " + "x".repeat(10_000);
    assertThat(KnownCauses.builtIn().find(text).orElseThrow().line()).hasSizeLessThan(400);
  }

  @Test
  void theTableKeepsItsOrder() {
    assertThat(List.copyOf(KnownCauses.builtIn().all()).get(0).name()).isEqualTo("former-process");
  }

  @Test
  void theKernelsCounterOfKillsNamesTheSameCauseAsTheJournal() {
    assertThat(seeing(Sign.Kind.KILLED_FOR_MEMORY, Map.of()).name())
        .isEqualTo(recognize("killed-for-memory").name());
  }

  private static RecognizedCause seeing(Sign.Kind kind, Map<String, String> values) {
    List<Sign> signs = List.of(new Sign(kind, "in any words", values));
    return KnownCauses.builtIn().with(signs).find("ERROR something else").orElseThrow();
  }

  private static RecognizedCause recognize(String name) {
    return KnownCauses.builtIn().find(message(name)).orElseThrow();
  }

  static String message(String name) {
    String resource = "/causes/" + name + ".txt";
    try (InputStream in = KnownCausesTest.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new AssertionError("no original message: src/test/resources" + resource);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(resource, e);
    }
  }

  @Test
  void aTimeOutBeforeTheStartIsRecognized() {
    assertThat(
            KnownCauses.builtIn()
                .find("kafka.service: start-pre operation timed out. Terminating."))
        .map(RecognizedCause::name)
        .contains("unit-timeout");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Could not open options file '/etc/a.b'\nError: Could not create the Java Virtual Machine.",
        "Error opening zip file or JAR manifest missing : /etc/a.b\nError occurred during initialization of VM",
        "Error occurred during initialization of VM\nCould not find agent library /etc/a.b in absolute path",
        "Error: Config file not found: /etc/a.b",
        "Error: could not open `/etc/a.b'"
      })
  void theMissingFileOfAJvmOptionIsNamed(String log) {
    RecognizedCause cause = FailureCause.lasting(log, List.of()).orElseThrow();

    assertThat(cause.meaning()).startsWith("a JVM option names /etc/a.b,");
    assertThat(cause.isPermanent()).isTrue();
  }

  @Test
  void everyPassingCauseHasARow() {
    assertThat(names()).containsAll(FailureCause.PASSING);
  }
}
