package io.groundwork.login;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a broker keeps the provider's last keys for its next start. Groundwork reads
 * {@code count}, {@code problem} and {@code since} from it for its reports.
 */
final class StoredKeys {
  private static final Logger LOG = LoggerFactory.getLogger(StoredKeys.class);
  private static final String FORMAT = "1";
  private static final String KEYS = "keys";
  private static final String PROBLEM = "problem";
  private static final String SINCE = "since";

  private final Path file;
  private final String issuer;
  private Properties lines = new Properties();
  private boolean isWritten = true;

  /** Reads the file. One that is damaged, of a later format or of another issuer has no keys. */
  StoredKeys(Path file, String issuer) {
    this.file = file;
    this.issuer = issuer;
    if (!Files.exists(file)) {
      return;
    }
    Properties found = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      found.load(in);
      if (FORMAT.equals(found.get("format")) && issuer.equals(found.get("issuer"))) {
        lines = found;
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("{} cannot be read: {}", file, e.toString());
    }
  }

  /** Returns the JSON Web Key Set; null if there is none. */
  @Nullable String keys() {
    return lines.getProperty(KEYS);
  }

  /** Records the keys that the provider has just sent. */
  void received(String keys, int count) {
    Properties next = new Properties();
    next.setProperty(KEYS, keys);
    write(next, count);
  }

  /** Records why the provider has sent none. The former keys stay. */
  void failed(String problem, int count) {
    Properties next = new Properties();
    next.putAll(lines);
    next.setProperty(PROBLEM, problem);
    next.putIfAbsent(SINCE, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    write(next, count);
  }

  private void write(Properties next, int count) {
    next.setProperty("format", FORMAT);
    next.setProperty("issuer", issuer);
    next.setProperty("count", Integer.toString(count));
    if (next.equals(lines) && isWritten && Files.exists(file)) {
      return;
    }
    lines = next;
    isWritten = false;
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    try {
      try (FileOutputStream out = new FileOutputStream(temporary.toFile())) {
        next.store(out, "Written by Groundwork's part of the broker.");
        out.getFD().sync(); // The keys are needed after a power cut.
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      isWritten = true;
    } catch (IOException e) {
      LOG.warn(
          "{} cannot be written, so the next start needs the provider: {}", file, e.toString());
    }
  }
}
