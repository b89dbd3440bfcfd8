package io.groundwork.login;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The inventory's users by the names that the company gives them. The file has lines such as {@code
 * kerberos.etl=etl@EXAMPLE.COM}, and is read again within a second after it has changed.
 */
final class ListedUsers {
  static final String OAUTH = "oauth";
  static final String KERBEROS = "kerberos";
  static final String CERTIFICATE = "company-certificate";

  private static final Logger LOG = LoggerFactory.getLogger(ListedUsers.class);
  private static final Map<String, ListedUsers> BY_PATH = new ConcurrentHashMap<>();
  private static final long BETWEEN_LOOKS = TimeUnit.SECONDS.toNanos(1);

  private final Path file;
  private final LongSupplier nanos;
  private volatile Map<String, String> users = Collections.emptyMap();
  private volatile long nextLook;
  private String version = "";

  ListedUsers(Path file, LongSupplier nanos) {
    this.file = file;
    this.nanos = nanos;
    this.nextLook = nanos.getAsLong();
  }

  /** Returns the list that all connections of the process share. */
  static ListedUsers in(String path) {
    return BY_PATH.computeIfAbsent(path, key -> new ListedUsers(Paths.get(key), System::nanoTime));
  }

  /** Returns a subject in a form that does not depend on how the certificate encodes its texts. */
  static String subject(X500Principal principal) {
    return principal.getName(X500Principal.RFC1779);
  }

  /** Returns the name of the user; null if the inventory does not list it for this login. */
  @Nullable String find(String login, String outsideName) {
    if (nanos.getAsLong() - nextLook >= 0) {
      look();
    }
    return users.get(login + " " + outsideName);
  }

  private synchronized void look() {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      String present = now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
      if (!present.equals(version)) {
        users = read();
        version = present;
      }
    } catch (IOException | IllegalArgumentException e) {
      // A broker without free file descriptors must not lock out its clients.
      LOG.warn("{} cannot be read, so its users stay as they were: {}", file, e.toString());
    }
    nextLook = nanos.getAsLong() + BETWEEN_LOOKS;
  }

  private Map<String, String> read() throws IOException {
    Properties lines = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      lines.load(in);
    }
    Map<String, String> found = new HashMap<>();
    for (String key : lines.stringPropertyNames()) {
      int dot = key.indexOf('.');
      if (dot > 0) {
        String login = key.substring(0, dot);
        String name = lines.getProperty(key);
        found.put(
            login + " " + (login.equals(CERTIFICATE) ? subject(new X500Principal(name)) : name),
            key.substring(dot + 1));
      }
    }
    return found;
  }
}
