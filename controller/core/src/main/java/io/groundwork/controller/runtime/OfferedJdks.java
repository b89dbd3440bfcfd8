package io.groundwork.controller.runtime;

import io.groundwork.controller.component.ArchiveSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The JDKs that a command without an inventory offers for the agent, in place of the inventory's.
 * Each is read only if the earlier ones do not fit a host.
 */
public final class OfferedJdks {
  private final String option;
  private final List<Supplier<ArchiveSpec>> archives;
  private final AtomicInteger lastNeeded = new AtomicInteger(-1);

  /**
   * @param option of the command line, which names the folder with the tarballs
   */
  public OfferedJdks(String option, List<Supplier<ArchiveSpec>> archives) {
    this.option = option;
    this.archives = List.copyOf(archives);
  }

  String option() {
    return option;
  }

  List<Supplier<ArchiveSpec>> archives() {
    return archives;
  }

  void markNeeded(Supplier<ArchiveSpec> archive) {
    lastNeeded.accumulateAndGet(archives.indexOf(archive), Math::max);
  }

  /** Returns the JDK of the most demanding host; empty if Groundwork's own runs on all. */
  public Optional<ArchiveSpec> needed() {
    int index = lastNeeded.get();
    return index < 0 ? Optional.empty() : Optional.of(archives.get(index).get());
  }

  /** Thrown if an offered JDK cannot be read or downloaded. The next one is tried. */
  public static final class UnavailableJdkException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnavailableJdkException(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
