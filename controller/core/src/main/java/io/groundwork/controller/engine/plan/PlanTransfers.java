package io.groundwork.controller.engine.plan;

import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.resource.Resource.FromArchive;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The archives that a plan brings to the hosts: sent by this machine, or downloaded by them. */
public record PlanTransfers(List<Transfer> transfers) {
  /** Above this many bytes, the plan names the setting that avoids sending them. */
  private static final long MUCH = 1_000_000_000;

  /**
   * One archive for one host.
   *
   * @param download null if this machine sends it
   */
  public record Transfer(String host, FromArchive archive, @Nullable HostDownload download) {}

  /** Finds the transfers. An archive that two components unpack at the same path travels once. */
  public static PlanTransfers of(RunInputs runInputs, ClusterPlan plan) {
    List<Transfer> transfers = new ArrayList<>();
    for (String host : new TreeSet<>(plan.itemsByHost().keySet())) {
      Set<String> ids = new HashSet<>();
      List<FromArchive> archives = new ArrayList<>();
      for (Item item : plan.items(host)) {
        if (item.hasDrift()
            && item.resource() instanceof FromArchive archive
            && ids.add(item.resource().id())) {
          archives.add(archive);
        }
      }
      Map<String, HostDownload> downloads =
          archives.isEmpty() ? Map.of() : runInputs.downloads(plan.planContext(), host);
      archives.forEach(
          each -> transfers.add(new Transfer(host, each, downloads.get(each.digest()))));
    }
    return new PlanTransfers(List.copyOf(transfers));
  }

  /** Returns the hosts to which this machine sends an archive. */
  public Set<String> receivers() {
    return uploads().map(Transfer::host).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns what a host downloads itself. */
  public List<HostDownload> downloads(String host) {
    return transfers.stream()
        .filter(each -> each.host().equals(host))
        .map(Transfer::download)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Reports how many bytes leave this machine, if the plan has any archives. */
  public void report(RunContext context) {
    if (transfers.isEmpty()) {
      return;
    }
    long sent = bytes(uploads());
    long downloaded = bytes(transfers.stream()) - sent;
    long programs = probeBytes(context);
    String text =
        Format.bytes(sent + programs)
            + " will leave your machine"
            + (programs == 0
                ? ""
                : ", " + Format.bytes(programs) + " of it Groundwork's own programs")
            + (downloaded == 0 ? "" : "; the hosts download " + Format.bytes(downloaded))
            + (sent > 0 && sent + programs > MUCH
                ? ". With download: hosts beside the URL of an archive, each host fetches it itself"
                : "");
    context.note(null, "", text);
  }

  /** Returns the bytes of the probes that new members get. Their agents are there already. */
  private long probeBytes(RunContext context) {
    Set<String> members = new HashSet<>();
    for (Component component : context.components()) {
      if (component instanceof MemberComponent) {
        context
            .runInputs()
            .inventory()
            .with(component.schema().name())
            .forEach(host -> members.add(host.name()));
      }
    }
    return transfers.stream()
        .map(Transfer::host)
        .distinct()
        .filter(members::contains)
        .mapToLong(host -> context.sessionPool().session(host).missingProbeBytes())
        .sum();
  }

  private Stream<Transfer> uploads() {
    return transfers.stream().filter(each -> each.download() == null);
  }

  private static long bytes(Stream<Transfer> some) {
    return some.mapToLong(each -> each.archive().size()).sum();
  }
}
