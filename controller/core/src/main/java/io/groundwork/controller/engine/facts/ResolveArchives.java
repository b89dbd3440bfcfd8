package io.groundwork.controller.engine.facts;

import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DownloadQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.archive.HostArchives.ReadingHost;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostDownloads;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.preflight.DownloadCheck;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the archives of a run. Those that this machine sends to any host are read here, while
 * the run connects. Each of the others is read by one of the hosts that download it.
 */
final class ResolveArchives {
  private final RunContext context;
  private final RunInputs runInputs;
  private final CompletableFuture<Map<String, ArchiveFile>> local;

  /** What the inventory says about each location. */
  private final CompletableFuture<Map<String, List<ArchiveSpec>>> byLocation;

  /** Starts with the archives on this machine. */
  ResolveArchives(RunContext context) {
    this.context = context;
    this.runInputs = context.runInputs();
    this.byLocation = start(this::specsByLocation);
    this.local = start(this::resolveHere);
  }

  /**
   * Returns all archives by their location.
   *
   * @param connected the hosts that can be asked
   * @throws RunAbortedException if some cannot be used; the reasons have been reported
   */
  Map<String, ArchiveFile> finish(Set<String> connected) {
    Map<String, ArchiveFile> all = new LinkedHashMap<>(HostExecutor.join(local));
    List<CompletableFuture<Map<String, ArchiveFile>>> others = new ArrayList<>();
    for (List<ArchiveSpec> specs : HostExecutor.join(byLocation).values()) {
      if (isOnlyForHosts(specs)) {
        others.add(start(() -> describe(specs, connected)));
      }
    }
    HostExecutor.awaitAll(others).forEach(all::putAll);
    return all;
  }

  private <T> CompletableFuture<T> start(Supplier<T> work) {
    CompletableFuture<T> future = context.executor().start(work);
    context.cancellation().onCancel(() -> future.cancel(true));
    return future;
  }

  private Map<String, List<ArchiveSpec>> specsByLocation() {
    Map<String, List<ArchiveSpec>> all = new LinkedHashMap<>();
    for (ArchiveSpec spec :
        ArchiveSpec.all(runInputs.inventory(), runInputs.components().values())) {
      all.computeIfAbsent(spec.location(), location -> new ArrayList<>()).add(spec);
    }
    return all;
  }

  private static boolean isOnlyForHosts(List<ArchiveSpec> specs) {
    return specs.stream().allMatch(ArchiveSpec::isForHosts);
  }

  private Map<String, ArchiveFile> resolveHere() {
    List<ArchiveSpec> specs =
        HostExecutor.join(byLocation).values().stream()
            .filter(each -> !isOnlyForHosts(each))
            .flatMap(List::stream)
            .toList();
    return context.measure(
        null,
        Kind.PREPARE,
        "",
        "preparing the archives",
        () -> runInputs.archiveResolver().apply(specs));
  }

  /** Describes the archive at one location, which hosts may give different digests by mistake. */
  private Map<String, ArchiveFile> describe(List<ArchiveSpec> specs, Set<String> connected) {
    Map<String, ArchiveFile> files = new LinkedHashMap<>();
    HostChoice host = new HostChoice(specs.get(0), connected);
    try {
      for (ArchiveSpec spec : specs) {
        files.putIfAbsent(spec.location(), runInputs.hostArchives().describe(spec, host));
      }
      return files;
    } catch (InvalidInputException e) {
      throw context.refuse(e.failure());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunAbortedException("the run was stopped");
    }
  }

  /** Finds a host that can download an archive, when one is first needed. */
  private final class HostChoice implements Supplier<ReadingHost> {
    private final ArchiveSpec spec;
    private final Set<String> connected;
    private final Findings obstacles = new Findings();
    private @Nullable ReadingHost chosen;

    HostChoice(ArchiveSpec spec, Set<String> connected) {
      this.spec = spec;
      this.connected = connected;
    }

    @Override
    public ReadingHost get() {
      if (chosen == null) {
        chosen = new ConnectedHost(choose());
      }
      return chosen;
    }

    /** Asks one host, and then all others at once, because each may wait for a timeout. */
    private DownloadCheck choose() {
      List<DownloadCheck> candidates = candidates();
      if (candidates.isEmpty()) {
        throw context.refuse(
            new Event.Failed(
                null,
                spec.shown() + " cannot be read",
                "none of the hosts that download it can be reached",
                "Run the command again when one can be reached, or set download: here.",
                ExitCodes.UNREACHABLE));
      }
      Optional<DownloadCheck> able =
          firstAble(candidates.subList(0, 1))
              .or(() -> firstAble(candidates.subList(1, candidates.size())));
      if (able.isEmpty()) {
        context.stopAtError(obstacles.all());
      }
      return able.orElseThrow();
    }

    /** Returns the connected hosts that download it; those that the run may change come first. */
    private List<DownloadCheck> candidates() {
      List<DownloadCheck> candidates = new ArrayList<>();
      for (Host host : runInputs.inventory().hosts().values()) {
        HostDownloads downloads = runInputs.downloads(host);
        if (connected.contains(host.name()) && downloads.has(spec.location())) {
          candidates.add(new DownloadCheck(host.name(), spec.url(), downloads.proxy()));
        }
      }
      candidates.sort(
          Comparator.comparing(each -> !context.changeableHosts().contains(each.host())));
      return candidates;
    }

    private Optional<DownloadCheck> firstAble(List<DownloadCheck> hosts) {
      List<Optional<String>> results =
          HostExecutor.awaitAll(hosts.stream().map(each -> start(() -> obstacle(each))).toList());
      for (int i = 0; i < hosts.size(); i++) {
        if (results.get(i).isEmpty()) {
          return Optional.of(hosts.get(i));
        }
        hosts.get(i).error(obstacles, results.get(i).get());
      }
      return Optional.empty();
    }

    private Optional<String> obstacle(DownloadCheck check) {
      return context.executor().runWithHostLimit(() -> check.obstacle(context.sessionPool(), null));
    }
  }

  /** The host that reads an archive. */
  private final class ConnectedHost implements ReadingHost {
    private final DownloadCheck check;

    ConnectedHost(DownloadCheck check) {
      this.check = check;
    }

    @Override
    public @Nullable HttpProxy proxy() {
      return check.proxy();
    }

    @Override
    public <A extends Answer> A ask(DownloadQuery<A> query) {
      String what = "reading " + check.source().name();
      context.report(new Event.HostActivity(check.host(), what));
      QueryResult<A> result =
          context.measure(
              check.host(),
              Kind.LOOK,
              "",
              what,
              () -> context.sessionPool().ask(check.host(), query));
      if (!result.isAnswered()) {
        Findings findings = new Findings();
        check.error(findings, result.why());
        context.stopAtError(findings.all());
      }
      return result.answer();
    }
  }
}
