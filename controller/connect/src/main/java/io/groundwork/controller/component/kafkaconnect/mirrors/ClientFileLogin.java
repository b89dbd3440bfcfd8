package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.controller.component.security.pki.PemFile;
import io.groundwork.inventory.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns the properties file of a Java client into settings that need no further file. The stores
 * that it names are on the operator's machine, so their contents go into the settings, as PEM.
 */
final class ClientFileLogin {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN ([A-Z ]+)-----[^-]+-----END [A-Z ]+-----");
  private static final String KEY_PASSWORD = "ssl.key.password";

  /** Returns the bytes of a file, by its path as written. */
  interface Reader {
    byte[] read(String path) throws IOException;

    default String text(String path) throws IOException {
      try {
        return TextFile.decode(read(path)).text();
      } catch (TextFile.UnknownEncoding e) {
        throw new IOException(path + ": " + e.getMessage(), e);
      }
    }
  }

  private final Map<String, String> settings = new TreeMap<>();
  private final Reader files;

  private ClientFileLogin(Reader files) {
    this.files = files;
  }

  /**
   * Returns the settings for TLS and SASL. Others, such as a group, do not concern a mirror.
   *
   * @throws IOException if a store cannot be read; the message holds no secret
   */
  static Map<String, String> of(String file, Reader files) throws IOException {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(files.text(file)));
    } catch (IllegalArgumentException e) {
      throw new IOException("it is no properties file: " + e.getMessage(), e);
    }
    ClientFileLogin login = new ClientFileLogin(files);
    properties.stringPropertyNames().stream()
        .filter(name -> name.matches("security\\.protocol|(ssl|sasl)\\..+"))
        .forEach(name -> login.settings.put(name, properties.getProperty(name).strip()));
    login.inline("ssl.truststore");
    login.inline("ssl.keystore");
    return login.settings;
  }

  private void inline(String store) throws IOException {
    String path = settings.remove(store + ".location");
    if (path == null) {
      return;
    }
    String type = Objects.requireNonNullElse(settings.put(store + ".type", "PEM"), "JKS");
    String password = settings.remove(store + ".password");
    boolean hasKey = store.equals("ssl.keystore");
    String pem = type.equalsIgnoreCase("PEM") ? files.text(path) : convert(path, password, hasKey);
    settings.put(
        hasKey ? "ssl.keystore.certificate.chain" : "ssl.truststore.certificates",
        blocks(pem, "CERTIFICATE", path));
    if (hasKey) {
      settings.put("ssl.keystore.key", blocks(pem, "PRIVATE KEY", path));
    }
  }

  private static String blocks(String pem, String kind, String path) throws IOException {
    List<String> blocks =
        PEM.matcher(pem)
            .results()
            .filter(block -> block.group(1).endsWith(kind))
            .map(block -> block.group())
            .toList();
    if (blocks.isEmpty()) {
      throw new IOException(path + " has no " + kind.toLowerCase(Locale.ROOT));
    }
    return String.join("\n", blocks);
  }

  /** Java's PKCS12 store reads JKS, too. */
  private String convert(String path, @Nullable String password, boolean hasKey)
      throws IOException {
    byte[] bytes = files.read(path);
    String keyPassword = hasKey ? settings.remove(KEY_PASSWORD) : null;
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(new ByteArrayInputStream(bytes), password == null ? null : password.toCharArray());
      StringBuilder pem = new StringBuilder();
      for (String alias : new TreeSet<>(Collections.list(store.aliases()))) {
        if (!hasKey && store.getCertificate(alias) != null) {
          pem.append(PemFile.block("CERTIFICATE", store.getCertificate(alias).getEncoded()));
        } else if (hasKey
            && store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)
            && pem.isEmpty()) {
          String secret =
              keyPassword == null ? Objects.requireNonNullElse(password, "") : keyPassword;
          pem.append(
              PemFile.block("PRIVATE KEY", store.getKey(alias, secret.toCharArray()).getEncoded()));
          for (var certificate : store.getCertificateChain(alias)) {
            pem.append(PemFile.block("CERTIFICATE", certificate.getEncoded()));
          }
        }
      }
      return pem.toString();
    } catch (GeneralSecurityException | IOException e) {
      throw new IOException(path + " is no JKS or PKCS12 store, or has another password", e);
    }
  }
}
