package io.groundwork.controller.report;

import io.groundwork.inventory.Masker;
import io.groundwork.inventory.Secret;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The file of {@code --debug}: what SSH and the clients on the hosts did. Like any log it belongs
 * to the process, because the libraries' loggers know no run. Without the option it drops all.
 */
public final class DebugLog {
  private static final int MOST_CHARACTERS = 8000;
  private static final Set<Secret> SECRETS = new HashSet<>();

  private static volatile @Nullable OutputStream out;
  private static EventMasker masker = new EventMasker(UnaryOperator.identity());

  private DebugLog() {}

  /** Creates the file, which only its owner can read, and writes to it from now on. */
  public static synchronized void open(Path file) throws IOException {
    Files.createDirectories(
        file.toAbsolutePath().resolveSibling(""), RunLogWriter.mode("rwx------"));
    Files.createFile(file, RunLogWriter.mode("rw-------"));
    // Not a channel, which closes when a thread that writes to it is interrupted.
    out = new FileOutputStream(file.toFile());
  }

  public static boolean isOpen() {
    return out != null;
  }

  /** Masks these secrets from now on, besides those that their names give away. */
  public static synchronized void hide(List<Secret> secrets) {
    if (isOpen() && SECRETS.addAll(secrets)) {
      masker = new EventMasker(new Masker(List.copyOf(SECRETS))::mask);
    }
  }

  /**
   * Writes an entry at once, so that a killed run leaves it, too.
   *
   * @param source who speaks: ssh, agent or client
   */
  public static void write(String host, String source, String text) {
    if (isOpen()) {
      append(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + host + " " + source + " ", text);
    }
  }

  private static synchronized void append(String front, String text) {
    String masked = masker.output(text);
    String shown =
        masked.length() > MOST_CHARACTERS
            ? masked.substring(0, MOST_CHARACTERS) + " [cut]"
            : masked;
    try {
      if (out != null) {
        out.write((front + Format.continued(shown) + "\n").getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      Terminal.warn("groundwork: the debug log ends here: " + e.getMessage());
      close();
    }
  }

  /** Closes the file, if one is open. */
  public static synchronized void close() {
    OutputStream open = out;
    out = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      Terminal.warn("groundwork: the debug log could not be closed: " + e.getMessage());
    }
  }
}
