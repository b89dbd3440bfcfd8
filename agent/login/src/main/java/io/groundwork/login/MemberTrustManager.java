package io.groundwork.login;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Refuses the retired keys of hosts in each handshake, of clients and of servers. Kafka's Raft
 * client never reloads its trust store, so it would follow a leader with such a key.
 */
final class MemberTrustManager extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager pkix;
  private final RefusedSubjects refused;

  MemberTrustManager(X509ExtendedTrustManager pkix, RefusedSubjects refused) {
    this.pkix = pkix;
    this.refused = refused;
  }

  private X509Certificate[] unlessRefused(X509Certificate[] chain) throws CertificateException {
    refused.read();
    refused.check(chain[0].getSubjectX500Principal());
    return chain;
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return pkix.getAcceptedIssuers();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    pkix.checkClientTrusted(unlessRefused(chain), type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    pkix.checkClientTrusted(unlessRefused(chain), type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    pkix.checkClientTrusted(unlessRefused(chain), type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    pkix.checkServerTrusted(unlessRefused(chain), type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    pkix.checkServerTrusted(unlessRefused(chain), type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    pkix.checkServerTrusted(unlessRefused(chain), type, engine);
  }
}
