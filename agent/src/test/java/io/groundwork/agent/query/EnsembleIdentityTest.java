package io.groundwork.agent.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class EnsembleIdentityTest {
  private static final EnsembleIdentity MEMBER = new EnsembleIdentity("zookeeper");
  private static final EnsembleIdentity BROKER = new EnsembleIdentity("kafka");

  @Test
  void aKeyWithoutItsAuthorityIsPassedOver() {
    Set<String> files = Set.of(MEMBER.keyPath(), BROKER.keyPath(), BROKER.authorityPath());

    assertThat(EnsembleIdentity.among(files::contains)).isEqualTo(BROKER);
  }

  @Test
  void theOnlyKeyIsChosenSoThatTheErrorNamesItsAuthority() {
    assertThat(EnsembleIdentity.among(BROKER.keyPath()::equals)).isEqualTo(BROKER);
  }
}
