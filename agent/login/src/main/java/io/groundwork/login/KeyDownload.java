package io.groundwork.login;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jose4j.http.Get;
import org.jose4j.json.JsonUtil;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/** Downloads the public keys of an OAuth provider from the address that its issuer announces. */
final class KeyDownload {
  private static final int SOCKET_MILLIS = 4000;

  private final String issuer;
  private final @Nullable Path authority;

  /**
   * @param authority has signed the provider's certificate; null for those that Java trusts
   */
  KeyDownload(String issuer, @Nullable Path authority) {
    this.issuer = issuer;
    this.authority = authority;
  }

  String issuer() {
    return issuer;
  }

  /** Returns the keys as a JSON Web Key Set. */
  String keys() throws IOException, GeneralSecurityException, JoseException {
    Get client = new Get();
    client.setConnectTimeout(SOCKET_MILLIS);
    client.setReadTimeout(SOCKET_MILLIS);
    client.setRetries(0);
    if (authority != null) {
      client.setTrustedCertificates(certificates(authority));
    }
    String discovery = issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration";
    Object announced = JsonUtil.parseJson(client.get(discovery).getBody()).get("jwks_uri");
    String address = String.valueOf(announced);
    if (!address.startsWith("https://")
        && !(address.startsWith("http://") && issuer.startsWith("http://"))) {
      throw new IOException(discovery + " names no https address as jwks_uri");
    }
    return client.get(address).getBody();
  }

  private static List<X509Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> all = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file)) {
      CertificateFactory.getInstance("X.509")
          .generateCertificates(in)
          .forEach(each -> all.add((X509Certificate) each));
    }
    return all;
  }
}
