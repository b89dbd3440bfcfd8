package io.groundwork.controller.component.kafka;

import static io.groundwork.agent.resource.KafkaAccounts.GRANTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaOpeningsTest {
  private static final Map<String, String> LISTENERS =
      Map.of(
          "none", "PLAINTEXT://:9092",
          "offered", "PLAINTEXT://:9092,CERTIFICATE://:9095,SCRAM://:9094",
          "both", "CERTIFICATE://:9095,SCRAM://:9094,PLAINTEXT://:9092",
          "required", "CERTIFICATE://:9095,SCRAM://:9094");

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  /** Lets the first broker run in one stage, and the second in another. */
  private PlanContext running(String first, String second, String stated) {
    Map.of("node1", first, "node2", second)
        .forEach((host, stage) ->
            cluster
                .facts(host)
                .file(
                    ServiceStartRecord.copyPath(Broker.UNIT, Broker.PROPERTIES) + "#listeners=",
                    "listeners=" + LISTENERS.get(stage)));
    return cluster.set("/components/security", "{encryption: " + stated + "}").planContext();
  }

  @ParameterizedTest
  @CsvSource({
    "required, required, both, from required to both",
    "required, required, none, from required to none",
    "both, both, none, from both to none",
    "both, required, both, from required to both",
    "none, offered, none, from both to none"
  })
  void oneMemberWithMoreEncryptionMakesItALowering(
      String first, String second, String stated, String text) {
    assertThat(KafkaOpenings.encryption(running(first, second, stated)).orElseThrow().what())
        .endsWith(text);
  }

  @ParameterizedTest
  @CsvSource({
    "none, none, none",
    "none, offered, both",
    "offered, both, both",
    "offered, both, required",
    "both, required, required"
  })
  void anInterruptedSwitchUpwardsGoesOn(String first, String second, String stated) {
    assertThat(KafkaOpenings.encryption(running(first, second, stated))).isEmpty();
  }

  @Test
  void aDeletedUserAndARevokedAclAreNamed() {
    assertThat(
            rights(
                List.of("shop may READ topic a", "shop may WRITE topic a"),
                missing("user shop"),
                missing("shop may WRITE topic a")))
        .containsExactly("the user shop can log in", "shop may WRITE topic a");
  }

  @ParameterizedTest
  @CsvSource({
    "shop may ALL topic *, 0",
    "shop may READ topic orders-*, 0",
    "shop may READ topic orders-eu, 1",
    "shop may WRITE topic orders-*, 1",
    "audit may ALL topic *, 1"
  })
  void anAclThatAPresentOneIncludesGivesNothingBack(String present, int count) {
    String older = "shop may READ topic orders-eu*";

    assertThat(rights(List.of(older), missing(older), Difference.removal(present, GRANTED)))
        .hasSize(count);
  }

  @Test
  void aDenyingAclOpensWhatIsAllowedWhenItEndsAndNothingWhenItBegins() {
    String deny = "shop may ALL topic secret, denied";
    Difference ends = Difference.removal(deny, GRANTED);

    assertThat(rights(List.of("shop may READ topic *"), ends))
        .containsExactly("the ACL '" + deny + "' ends");
    assertThat(rights(List.of("shop may READ topic a"), ends)).isEmpty();
    assertThat(rights(List.of(deny), missing(deny))).isEmpty();
  }

  @Test
  void aclsThatCannotBeReadAreNotTakenForGranted() {
    String acl = "shop may READ topic a";

    assertThat(rights(List.of(acl), KafkaResource.unanswered(acl, GRANTED)))
        .singleElement()
        .asString()
        .startsWith("perhaps");
  }

  private static Difference missing(String what) {
    return new Difference(what, "", GRANTED);
  }

  private List<String> rights(List<String> wanted, Difference... drift) {
    KafkaAccounts accounts =
        new KafkaAccounts(
            Broker.UNIT,
            "",
            "",
            Map.of("shop", "secret"),
            wanted,
            false,
            Map.of(),
            List.of(),
            List.of(),
            /* onlyAdds= */ false);
    return KafkaOpenings.rights(
        running("required", "required", "required"),
        List.of(new Planned("node1", Broker.NAME, accounts, new Drift(List.of(drift)))));
  }
}
