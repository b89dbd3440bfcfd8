package io.groundwork.controller.command.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorClusters;
import io.groundwork.controller.report.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Fail-overs and removals with an inventory that differs from the installed mirror. */
class FailoverDifferencesTest extends MirrorCommands {
  private static final String ELSEWHERE = "10.79.0.11:9092";
  private static final MirrorAnswer.Source OTHER =
      new MirrorAnswer.Source("other-id", Map.of(), List.of());

  private void install(String setting, String value) {
    set(setting, value);
    clusters.install();
  }

  private void assertRefused(Kind kind, String... words) {
    assertThat(failOver(kind)).as(output).isEqualTo(3);
    assertThat(output).contains(words);
    assertThat(clusters.changes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "topics | [books, loans] | [books] | leaves out: loans | restore topics: [books, loans].",
        "topics | [books] | [books, loans] | does not copy: loans | restore topics: [books].",
        "topics | ['*'] | [a*] | leaves out: * | restore topics: ['*'].",
        "exclude | [audit-test] | [] | does not copy: audit-test | restore topics: [audit-*] and exclude: [audit-test].",
        "groups | [shop, law] | [shop] | leaves out: law | restore groups: [shop, law].",
        "groups | [shop] | [] | leaves out: shop | restore groups: [shop].",
        "groups | [shop] | ['*'] | does not copy: * | restore groups: [shop].",
        "names | prefixed | same | names has changed | restore names: prefixed.",
        "names | same | prefixed | names has changed | restore names: same."
      })
  void aDifferenceIsRefusedWithTheLinesToRestoreAlsoWithoutTheSourceOrTheRecord(
      String setting, String installed, String listed, String seen, String lines) {
    set("topics", "[audit-*]");
    install(setting, installed);
    set(setting, listed);

    assertRefused(Kind.PLANNED, seen, lines);
    loseTheSource();
    assertRefused(Kind.GONE, seen, lines);
    clusters.stored = null;
    assertRefused(Kind.GONE, seen, lines);

    set(setting, installed);
    assertThat(failOver(Kind.GONE)).as(output).isZero();
  }

  @Test
  void anotherOrderOrSpellingIsNoDifference() {
    install("topics", "[books, audit-*]");
    set("topics", "[audit-eu, audit-*, books]");
    set("groups", "[orders-*, orders-shop]");
    set("max_lag", "5m");
    set("from", "{brokers: 'old.example.com:9092'}");

    assertThat(failOver(Kind.PLANNED)).as(output).isZero();
  }

  private void addSink() {
    clusters.standby.set(
        "/components/kafka-connect/connectors/a",
        "{class: FileStreamSinkConnector, state: stopped, properties: {topics: orders}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "['*', connect-a] | ['*'] | leaves out: connect-a",
        "['*'] | ['*', connect-a] | does not copy: connect-a"
      })
  void theGroupOfAnOwnSinkIsWrittenOutInBothOrInNeither(
      String installed, String listed, String seen) {
    addSink();
    install("groups", installed);
    set("groups", listed);

    assertRefused(Kind.PLANNED, seen, "restore groups: " + installed);
  }

  @Test
  void aSinkThatTheFileLacksKeepsItsOffsets() {
    addSink();
    install("groups", "['*']");
    clusters.standby.remove("/components/kafka-connect/connectors/a");
    loseTheSource();

    assertThat(failOver(Kind.GONE)).as(output).isZero();

    assertThat(clusters.translated).isNotEmpty().noneMatch(each -> each.hasGroup("connect-a"));
  }

  @Test
  void aTopicThatAnInstallHasDroppedIsNoLongerNeeded() {
    install("topics", "[books, loans]");
    MirrorRecord withBoth = clusters.stored;
    install("topics", "[books]");
    clusters.stored = withBoth;

    assertThat(failOver(Kind.PLANNED)).as(output).isZero();
  }

  @Test
  void aNewExclusionNeedsAnInstallOnlyWhileTheSourceLives() {
    install("topics", "[audit-*]");
    set("exclude", "[audit-test]");
    assertRefused(Kind.PLANNED, "leaves out: audit-test", "run 'groundwork install' first");
    loseTheSource();

    assertThat(failOver(Kind.GONE)).as(output).isZero();

    assertThat(output).contains("leaves out audit-test, which the installed mirror copies");
    assertThat(question).contains("The fail-over leaves out audit-test");
    assertThat(clusters.translated)
        .isNotEmpty()
        .noneMatch(each -> each.hasTopic("audit-test"))
        .allMatch(each -> each.hasTopic("audit-eu"));
    set("exclude", "[]");
    assertThat(failOver(Kind.GONE)).isZero();
    assertThat(output).contains("it has left out audit-test");
  }

  @Test
  void anExclusionThatALaterInstallHasEndedIsRefusedAlsoWithoutTheSource() {
    set("topics", "[audit-*]");
    install("exclude", "[audit-test]");
    install("exclude", "[]");
    set("exclude", "[audit-test]");
    loseTheSource();

    assertRefused(Kind.GONE, "leaves out: audit-test", "exclude: []");
  }

  @Test
  void aFailoverThatHasBegunAcceptsAnExclusionButNoOtherDifference() {
    install("topics", "[books, loans]");
    clusters.answers.put(MirrorQuery.SetPositions.class, new Answer.Failure("down", true));
    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    clusters.answers.clear();
    clusters.changes.clear();
    set("topics", "[books]");
    assertRefused(Kind.PLANNED, "add it to exclude");

    set("topics", "[books, loans]");
    set("exclude", "[loans]");

    assertThat(failOver(Kind.PLANNED)).as(output).isZero();
  }

  @Test
  void goneAsksTheInstalledSourceAndNotOnlyThatOfTheFile() {
    set("from", "{brokers: '" + ELSEWHERE + "'}");
    clusters.sources.put(ELSEWHERE, GONE);
    assertRefused(
        Kind.GONE, "the installed source is not gone", "from: {brokers: \"10.78.0.11:9092\"}");
    assertRefused(Kind.PLANNED, "cannot be read that way");

    loseTheSource();

    assertThat(failOver(Kind.GONE)).as(output).isZero();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void anotherClusterInTheFileIsNotTakenForTheSource(Kind kind) {
    set("from", "{brokers: '" + ELSEWHERE + "'}");
    clusters.sources.put(ELSEWHERE, OTHER);

    assertRefused(kind, "another cluster answers there", "10.78.0.11:9092");
  }

  @Test
  void aSourceThatSpeaksAnotherProtocolThanTheFileIsNotGone() {
    clusters.encryptSource();
    set("from", "{brokers: '10.78.0.11:9094'}");
    clusters.answers.put(MirrorQuery.ReadSource.class, new MirrorAnswer.Silence("no answer", true));
    assertRefused(Kind.GONE, "the installed source is not gone", "client: FILE");

    loseTheSource();

    assertThat(failOver(Kind.GONE)).as("with a lost inventory: " + output).isZero();
  }

  @Test
  void aFileWithoutTheSourcesEncryptionDoesNotSkipTheBlock() {
    clusters.encryptSource();
    set("from", "{brokers: '10.78.0.11:9092'}");

    assertRefused(Kind.PLANNED, "writing would not be denied");
  }

  @Test
  void aRenewalThatIsNotInstalledDoesNotLockTheFailoverOut(@TempDir Path folder) {
    clusters.workers.encrypt(folder);
    loseTheSource();
    assertThat(run(new FailoverOperation("prod", Kind.GONE, true, consent)))
        .as(output)
        .isEqualTo(2);
    set("renewal", "2");

    assertThat(failOver(Kind.GONE)).as(output).isZero();

    assertThat(clusters.logins)
        .singleElement()
        .extracting(ClusterLogin::properties)
        .asString()
        .contains("password=");
  }

  @Test
  void aFileWithoutTheMirrorGetsItsLines() {
    clusters.standby.remove(MirrorClusters.PROD);

    assertThatThrownBy(() -> failOver(Kind.GONE))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e ->
                assertThat(e.failure().nextStep())
                    .contains(
                        "prod: {from: {brokers: \"10.78.0.11:9092\"}, topics: [orders], exclude: [], groups: [orders-*], names: same}"));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void aMirrorWhoseRecordWasDeletedFailsOverOnce(Kind kind) {
    clusters.stored = null;
    assertThat(clusters.status()).anyMatch(each -> each.startsWith("WARNING its record"));
    if (kind == Kind.GONE) {
      loseTheSource();
    }

    assertThat(failOver(kind)).as(output).isZero();

    assertThat(clusters.committed).isNotEmpty();
    assertThat(Objects.requireNonNull(clusters.stored).text()).contains("failover.complete=true");
    clusters.stored = null;
    clusters.changes.clear();
    assertRefused(kind, "they keep their offsets");
    assertThat(clusters.status())
        .containsExactly("ERROR stopped for good, and its record is deleted");
  }

  @Test
  void aRemovalAsksWithWhatIsInstalled() {
    install("topics", "[books, loans]");
    set("topics", "[books]");
    clusters.stored = null;

    assertThat(run(new RemoveMirrorOperation("prod", false, consent))).as(output).isZero();

    assertThat(question)
        .contains("It copies books, loans from 10.78.0.11:9092, and has not failed over");
  }
}
