package io.groundwork.controller.command.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorQuery;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fail-overs in a standby with TLS, where an older inventory has narrowed the mirror's ACLs. */
class FailoverAccountTest extends MirrorCommands {
  @BeforeEach
  void encrypt(@TempDir Path folder) {
    clusters.workers.encrypt(folder);
    set("topics", "[books, loans]");
    clusters.install();
    clusters.topics.addAll(List.of("books", "loans"));
  }

  private void assertRefused(Kind kind, String copy) {
    clusters.hiddenCopies.add(copy);
    assertThat(failOver(kind)).as(output).isEqualTo(3);
    assertThat(output)
        .contains("no ACLs in this cluster: " + copy, "'groundwork install' with this inventory");
    assertThat(clusters.changes).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void aCopyThatTheAccountMayNotSeeIsRefusedUntilItsAclsAreBack(Kind kind) {
    if (kind == Kind.GONE) {
      loseTheSource();
    }
    assertRefused(kind, "loans");

    clusters.hiddenCopies.clear();

    assertThat(failOver(kind)).as(output).isZero();
  }

  @Test
  void aFailoverThatHasBegunIsNotCompletedWithoutACopy() {
    loseTheSource();
    clusters.answers.put(MirrorQuery.SetPositions.class, new Answer.Failure("down", true));
    assertThat(failOver(Kind.GONE)).isEqualTo(3);
    clusters.answers.remove(MirrorQuery.SetPositions.class);
    clusters.changes.clear();

    assertRefused(Kind.GONE, "loans");
  }

  @Test
  void anExcludedCopyNeedsNoAcls() {
    set("names", "prefixed");
    clusters.install();
    clusters.topics.addAll(List.of("prod.books", "prod.loans"));
    loseTheSource();
    assertRefused(Kind.GONE, "prod.loans");

    set("exclude", "[loans]");

    assertThat(failOver(Kind.GONE)).as(output).isZero();
  }
}
