package io.groundwork.probe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.EnsembleIdentity;
import io.netty.buffer.ByteBufAllocator;
import javax.net.ssl.SSLEngine;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientNettyX509Util;
import org.junit.jupiter.api.Test;

class ZkClientTest {
  @Test
  void itOffersTheTlsOfZooKeeper38() throws Exception {
    ZKClientConfig config = new ZKClientConfig();
    ZkClient.encrypt(config, new EnsembleIdentity("zookeeper"));
    config.setProperty("zookeeper.ssl.keyStore.location", "");
    config.setProperty("zookeeper.ssl.trustStore.location", "");

    try (ClientNettyX509Util tls = new ClientNettyX509Util()) {
      SSLEngine engine =
          tls.createNettySslContextForClient(config).newEngine(ByteBufAllocator.DEFAULT);

      assertThat(engine.getEnabledProtocols()).containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
      assertThat(engine.getEnabledCipherSuites())
          .contains("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
    }
  }
}
