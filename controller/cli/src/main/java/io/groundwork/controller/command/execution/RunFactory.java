package io.groundwork.controller.command.execution;

import io.groundwork.controller.archive.HostArchives;
import io.groundwork.controller.archive.InventoryArchives;
import io.groundwork.controller.archive.InventoryArchives.UnusableArchivesException;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.HostDownloads;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.baseline.InternetAccess;
import io.groundwork.controller.engine.Playbook;
import io.groundwork.controller.engine.PlaybookReader;
import io.groundwork.controller.engine.PlaybookReader.PlaybookException;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.SettledSettings;
import io.groundwork.controller.engine.Ticker;
import io.groundwork.controller.report.DebugLog;
import io.groundwork.controller.report.DownloadProgress;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.TimeSpent;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.runtime.HostRuntimes;
import io.groundwork.controller.runtime.OfferedJdks;
import io.groundwork.controller.runtime.RuntimeCache;
import io.groundwork.controller.runtime.RuntimeJdks;
import io.groundwork.controller.runtime.RuntimeProvider;
import io.groundwork.controller.session.AgentSession;
import io.groundwork.controller.session.ArchiveSource;
import io.groundwork.controller.session.Connector;
import io.groundwork.controller.ssh.SshConnector;
import io.groundwork.controller.ssh.SshConnector.SessionFactory;
import io.groundwork.inventory.Inventory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the objects that a run needs. */
final class RunFactory {
  private RunFactory() {}

  /**
   * @param tcpTimeout maximum time for a TCP connection to a host, if the inventory allows more
   * @param offered JDKs for the agent; null if the user has written the inventory
   */
  static RunInputs createRunInputs(
      Inventory inventory,
      ComponentRegistry componentRegistry,
      Report report,
      RunInfo run,
      Duration tcpTimeout,
      @Nullable OfferedJdks offered) {
    if (DebugLog.isOpen()) {
      DebugLog.hide(InventorySecrets.withComputed(inventory));
    }
    ReportedArchives archives = new ReportedArchives(inventory, report);
    return new RunInputs(
        inventory,
        componentRegistry.components(),
        playbook(componentRegistry.components().keySet(), report),
        connector(
            inventory,
            componentRegistry.components().values(),
            archives,
            report,
            tcpTimeout,
            offered),
        archives::resolve,
        archives.ofHosts,
        Ticker.REAL,
        report,
        run,
        new SettledSettings());
  }

  private static Connector connector(
      Inventory inventory,
      Collection<Component> components,
      ReportedArchives archives,
      Report report,
      Duration tcpTimeout,
      @Nullable OfferedJdks offered) {
    RuntimeJdks jdks =
        new RuntimeJdks(
            LocalDirectories.cache(),
            spec ->
                Objects.requireNonNull(
                    (offered == null
                            ? archives.resolve(List.of(spec))
                            : archives.resolveOffered(spec))
                        .get(spec.location())),
            archives);
    RuntimeCache cache =
        new RuntimeCache(
            LocalDirectories.cache(), LocalDirectories.home().resolve("agent"), RunFactory::notice);
    RuntimeProvider runtimes =
        new HostRuntimes(inventory, Path.of(System.getProperty("java.home")), jdks, cache, offered);
    SessionFactory sessions =
        (host, channel, runtime, bringProbe) ->
            AgentSession.open(
                    host.name(),
                    channel,
                    runtime.agent().digest(),
                    new HostArchiveSource(
                        host.name(),
                        () -> HostDownloads.of(inventory, components, host),
                        archives,
                        report),
                    bringProbe,
                    () -> runtime.probe().get().size())
                .withProxy(InternetAccess.proxyOf(inventory, host));
    return new SshConnector(runtimes, sessions, report, tcpTimeout);
  }

  /** Explains a pause where no live lines do, and leaves standard output to the command. */
  private static void notice(String text) {
    if (!Terminal.isLive()) {
      System.err.println("groundwork: " + text);
    }
  }

  private static Playbook playbook(Collection<String> components, Report report) {
    Path file = LocalDirectories.home().resolve("playbooks").resolve("site.yaml");
    try {
      return PlaybookReader.read(file, components);
    } catch (PlaybookException e) {
      e.problems().forEach(problem -> report.add(new Event.ProblemFound(problem)));
      throw new InvalidInputException(
          "playbook", "not valid, see the errors above", "Correct " + file + ".");
    }
  }

  /** Resolves the archives of a run and reports all archives that cannot be used. */
  static final class ReportedArchives implements ArchiveSource {
    final InventoryArchives archives;
    private final HostArchives ofHosts = new HostArchives(LocalDirectories.cache());
    private final Report report;
    private final Map<String, ArchiveFile> resolved = new ConcurrentHashMap<>();
    private final Map<String, ArchiveFile> known = new ConcurrentHashMap<>();
    private final Set<String> reported = new HashSet<>();

    ReportedArchives(Inventory inventory, Report report) {
      Path directory = inventory.file().toAbsolutePath().resolveSibling("");
      this.archives =
          new InventoryArchives(
              directory,
              LocalDirectories.cache(),
              new DownloadProgress(report, RunFactory::notice),
              inventory.bundle());
      this.report = report;
    }

    /**
     * Returns the archives by their location, as written in the inventory. Calls take turns,
     * because the agent's runtime may need a JDK that is being downloaded.
     *
     * @throws RunAbortedException if some are missing or do not match their digest; the reasons
     *     have been reported
     */
    synchronized Map<String, ArchiveFile> resolve(List<ArchiveSpec> specs) {
      try {
        return find(specs);
      } catch (UnusableArchivesException e) {
        e.all().stream().filter(failure -> !reported.contains(failure.what())).forEach(report::add);
        e.all().forEach(failure -> reported.add(failure.what()));
        throw new RunAbortedException("some archives cannot be used");
      }
    }

    /** Reports no failure, because its advice would name a setting, and another JDK may fit. */
    synchronized Map<String, ArchiveFile> resolveOffered(ArchiveSpec jdk) {
      try {
        return find(List.of(jdk));
      } catch (UnusableArchivesException e) {
        throw new OfferedJdks.UnavailableJdkException(e.all().get(0).why(), e);
      }
    }

    private Map<String, ArchiveFile> find(List<ArchiveSpec> specs)
        throws UnusableArchivesException {
      try {
        Map<String, ArchiveFile> found = archives.resolve(specs);
        found.values().forEach(archive -> known.put(archive.digest(), archive));
        resolved.putAll(found);
        return found;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new RunAbortedException("the run was stopped");
      }
    }

    @Override
    public InputStream open(String digest) throws IOException {
      return archives.open(digest);
    }

    /** Returns all archives that the run knows so far, by their location. */
    Map<String, ArchiveFile> byLocation() {
      Map<String, ArchiveFile> all = new HashMap<>(resolved);
      all.putAll(ofHosts.described());
      return all;
    }

    /** Opens an archive and reports the progress of its upload to the host. */
    InputStream open(String host, String digest) throws IOException {
      InputStream in = open(digest);
      ArchiveFile archive = known.get(digest);
      return archive == null ? in : new UploadProgress(in, report, host, archive);
    }

    /**
     * Reports the upload progress of an archive to one host, in steps of five percent, and the
     * duration at the end.
     */
    static final class UploadProgress extends FilterInputStream {
      private static final int STEP_PERCENT = 5;

      private final EventSink events;
      private final String host;
      private final ArchiveFile archive;
      private long sent;
      private long told = -1;
      private final long began = System.nanoTime();

      UploadProgress(InputStream in, EventSink events, String host, ArchiveFile archive) {
        super(in);
        this.events = events;
        this.host = host;
        this.archive = archive;
      }

      @Override
      public int read() throws IOException {
        int read = super.read();
        count(read < 0 ? 0 : 1);
        return read;
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        count(Math.max(0, count));
        return count;
      }

      @Override
      public void close() throws IOException {
        super.close();
        long millis = (System.nanoTime() - began) / 1_000_000;
        events.add(new TimeSpent(host, TimeSpent.Kind.TRANSFER, "", archive.name(), sent, millis));
      }

      private void count(int bytes) {
        sent += bytes;
        long percent = archive.size() > 0 ? sent * 100 / archive.size() : 0;
        long step = percent / STEP_PERCENT;
        if (step != told) {
          told = step;
          events.add(
              new Event.Progress(
                  host,
                  "uploading %s: %d of %d MB, %d %%"
                      .formatted(
                          archive.name(), sent / 1_000_000, archive.size() / 1_000_000, percent),
                  archive.name()));
        }
      }
    }
  }
}
