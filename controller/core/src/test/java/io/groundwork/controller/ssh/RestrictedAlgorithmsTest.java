package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.junit.jupiter.api.Test;

class RestrictedAlgorithmsTest extends SshConnectorScenario {
  @Test
  void groupExchangeIsEnough() throws Exception {
    sshd.requireKeyExchange(BuiltinDHFactories.dhgex256);

    assertThat(open(host("key: " + key)).out()).hasContent("frame");
  }

  @Test
  void onlyTheRefusalOfAnEd25519KeyMentionsFips() throws Exception {
    sshd.accept(LoopbackSshd.newKey("EC").getPublic());
    Path other = new OpenSshTools(directory).key("other");

    assertThat(refusal(host("key: " + other)).nextStep()).contains("FIPS", "ed25519");
    assertThat(refusal(host("key: " + key)).nextStep()).doesNotContain("FIPS");
  }
}
