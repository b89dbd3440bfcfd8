package io.groundwork.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.Principal;
import java.security.cert.CertificateException;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subjects of the certificates that are locked out, one in each line of a file. A request sees
 * a change of the file within a second.
 */
final class RefusedSubjects {
  /** The property with the path of the file. */
  static final String PATH = "groundwork.refused.keys";

  private static final Logger LOG = LoggerFactory.getLogger(RefusedSubjects.class);
  private static final Map<String, RefusedSubjects> BY_PATH = new ConcurrentHashMap<>();
  private static final long BETWEEN_READS = TimeUnit.SECONDS.toNanos(1);

  private final Path file;
  private final LongSupplier nanos;
  private volatile @Nullable Set<String> subjects;
  private volatile long nextRead;

  RefusedSubjects(Path file, LongSupplier nanos) {
    this.file = file;
    this.nanos = nanos;
    this.nextRead = nanos.getAsLong();
  }

  /** Returns the list that Kafka's properties name. All connections of the process share it. */
  static RefusedSubjects in(Map<String, ?> configs) {
    return BY_PATH.computeIfAbsent(
        Objects.requireNonNull(configs.get(PATH), PATH).toString(),
        path -> new RefusedSubjects(Paths.get(path), System::nanoTime));
  }

  /** Fails if a subject is locked out, or if the process has never been able to read the file. */
  void check(Principal subject) throws CertificateException {
    if (nanos.getAsLong() - nextRead >= 0) {
      read();
    }
    Set<String> known = subjects;
    if (known == null) {
      throw new CertificateException(file + " cannot be read; run groundwork install");
    } else if (known.contains(subject.getName())) {
      throw new CertificateException("the key of " + subject.getName() + " is locked out");
    }
  }

  synchronized void read() {
    try {
      subjects = new HashSet<>(Files.readAllLines(file));
    } catch (IOException e) {
      // A process without free file descriptors must not lock out the other members.
      LOG.warn("{} cannot be read, so its subjects stay as they were: {}", file, e.toString());
    }
    nextRead = nanos.getAsLong() + BETWEEN_READS;
  }
}
