package io.groundwork.controller.runtime;

import io.groundwork.controller.component.ArchiveSpec;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The JDKs that a command without an inventory offers for the agent, in place of the inventory's.
 * Each is read only if the earlier ones do not fit a host.
 */
public final class OfferedJdks {
  private final String option;
  private final List<Supplier<ArchiveSpec>> archives;
  private final List<Predicate<ArchiveSpec>> hosts = new CopyOnWriteArrayList<>();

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

  void addHost(Predicate<ArchiveSpec> canRun) {
    hosts.add(canRun);
  }

  /** Checks whether a JDK runs on all hosts that have got an agent, whichever JDK that runs on. */
  public boolean fitsAllHosts(Supplier<ArchiveSpec> archive) {
    if (hosts.isEmpty()) {
      return true;
    }
    try {
      ArchiveSpec jdk = archive.get();
      return hosts.stream().allMatch(canRun -> canRun.test(jdk));
    } catch (UnavailableJdkException _) {
      return false;
    }
  }

  /** Thrown if an offered JDK cannot be read or downloaded. The next one is tried. */
  public static final class UnavailableJdkException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnavailableJdkException(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
