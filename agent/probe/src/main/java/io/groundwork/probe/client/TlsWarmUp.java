package io.groundwork.probe.client;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * Initializes Java's TLS while the probe waits for its first query, on a host with a certificate.
 * It computes the first message of a handshake, and sends nothing.
 */
public final class TlsWarmUp {
  private TlsWarmUp() {}

  public static void run() {
    if (KafkaClientProperties.keyVersion() == 0) {
      return;
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[0], null);
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(true);
      engine.wrap(
          ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
    } catch (GeneralSecurityException | SSLException e) {
      System.err.println("TLS cannot be prepared: " + e);
    }
  }
}
