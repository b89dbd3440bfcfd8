package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RestoredUser;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.FormerSystem.FormerMount;
import io.groundwork.controller.component.shared.installed.FormerSystem.FormerUser;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ResourceApplier;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives a new system the users and the mounts of its data. It formats nothing, and may be repeated.
 */
record DataRestore(RunContext context, Host host, FormerSystem former) {
  /** restorecon visits every file of an export. */
  private static final int RELABEL_MILLIS = 6 * 3_600_000;

  /**
   * Returns the hosts with the facts afterwards.
   *
   * @throws io.groundwork.controller.report.RunAbortedException if something that was to be kept is
   *     missing
   */
  PlanContext run(PlanContext hosts) {
    HostData recorded = HostData.of(hosts.facts(host));
    if (new MissingData(context, hosts)
            .declared(host).stream()
                .allMatch(each -> recorded.entry(each.directory().path()).isPresent())
        && !recorded.entries().isEmpty()) {
      // The operator has rebuilt the host, and so has decided about its data.
      return hosts;
    }
    requireDisks();
    List<Resource> work = new ArrayList<>();
    for (FormerUser each : former.users()) {
      RestoredUser user =
          new RestoredUser(each.name(), each.group(), each.home(), each.uid(), each.gid());
      if (FormerAccounts.isOfExport(each)) {
        restoreIfPossible(each, user);
      } else {
        work.add(user);
      }
    }
    former
        .mounts()
        .forEach(one ->
            work.add(new ExistingDisk("UUID=" + one.uuid(), one.path(), one.options(), null)));
    apply(context, host, "Restore", work);
    PlanContext mounted = new ClusterReader(context).refresh(hosts);
    Facts facts = mounted.facts(host);
    Facts kept =
        context.gather(
            host.name(),
            former.keptData().keySet().stream().map(FactRequest.DataState::new).toList());
    former
        .keptData()
        .forEach((path, mount) -> {
          if (kept.find(new FactRequest.DataState(path))
              .map(Fact.Data::state)
              .filter(now ->
                  now.content() == DirectoryState.Content.FILLED
                      && now.fileSystem().mountPoint().equals(mount))
              .isEmpty()) {
            throw lost(mount + " is mounted, but the files of " + path + " are gone");
          }
        });
    requireOwnFiles();
    if (former.selinux().equals("disabled")
        && !facts.traits().selinux().equals("disabled")
        && !former.mounts().isEmpty()) {
      context.note(
          host.name(),
          ReinstallOperation.COMPONENT,
          "relabelling the data, because SELinux is new");
      String _ =
          ask(
              context,
              host,
              new ReinstallQuery.Relabel(
                  former.mounts().stream().map(FormerMount::path).toList(), RELABEL_MILLIS),
              "the data was not relabelled");
    }
    return mounted;
  }

  /** The new system may have given the id of an export's owner to the login, which must keep it. */
  private void restoreIfPossible(FormerUser account, RestoredUser user) {
    new ResourceApplier(context, new GateRunner(context))
        .attempt(phase(host, "Restore", List.of(user)))
        .ifPresent(why ->
            context.report(
                Finding.warning(
                    host.name(),
                    MaintenanceChecklist.FORMER_OWNER,
                    FormerAccounts.describe(account) + " was not restored",
                    why,
                    "The exported files keep these ids. Write the numbers as the export's owner and group in the inventory; if this run stops there, run it again.")));
  }

  private static PhaseList.HostPhase phase(Host host, String title, List<Resource> work) {
    Phase phase = new Phase(ReinstallOperation.COMPONENT, title, Map.of(host.name(), work));
    return new PhaseList.HostPhase(0, phase, host.name(), work);
  }

  /** Returns the disks that had none of the data, so that a rebuild need not ask about them. */
  Set<String> unrelatedDisks() {
    return disks().stream()
        .filter(disk -> former.mounts().stream().noneMatch(each -> each.uuid().equals(disk.uuid())))
        .map(DiskContent::device)
        .collect(Collectors.toSet());
  }

  private void requireDisks() {
    if (!missingDisks().isEmpty()) {
      String errors =
          ask(
              context,
              host,
              new ReinstallQuery.ActivateVolumes(HostSurvey.QUERY_MILLIS),
              "cannot activate its volumes");
      List<String> missing = missingDisks();
      if (!missing.isEmpty()) {
        throw lost(
            "no disk has the file system of "
                + String.join(", ", missing)
                + (errors.isEmpty() ? "" : "; " + errors));
      }
    }
  }

  private List<String> missingDisks() {
    List<String> present = disks().stream().map(DiskContent::uuid).toList();
    return former.mounts().stream()
        .filter(each -> !present.contains(each.uuid()))
        .map(each -> each.path() + " (UUID " + each.uuid() + ")")
        .toList();
  }

  private List<DiskContent> disks() {
    return context.gather(host.name(), List.of(new FactRequest.DiskContents())).diskContents();
  }

  private void requireOwnFiles() {
    List<String> missing = new ArrayList<>(former.ownFiles());
    missing.removeAll(UnmanagedFiles.existing(context, host, former.ownFiles()));
    if (!missing.isEmpty()) {
      throw context.refuse(
          host.name(),
          "not rebuilt",
          "its services read " + String.join(", ", missing) + ", which the new system lacks",
          "Put the files back, then run the same command again.");
    }
  }

  private RunAbortedException lost(String why) {
    return context.refuse(
        host.name(),
        "a data disk was wiped or lost",
        why,
        "The round stops here; correct your program first. If the disk is only detached, attach it. To give its data up,"
            + " mount an empty disk there, and run: groundwork rebuild --host "
            + host.name()
            + ". Either way, the same command then continues.");
  }

  /** Applies resources on the host, and reports them. */
  static void apply(RunContext context, Host host, String title, List<? extends Resource> work) {
    if (!work.isEmpty()) {
      new ResourceApplier(context, new GateRunner(context))
          .apply(phase(host, title, List.copyOf(work)));
    }
  }

  /** Returns the text of a step, or reports its failure and ends the run. */
  static String ask(
      RunContext context, Host host, ReinstallQuery<Answer.Text> query, String failure) {
    return context
        .sessionPool()
        .session(host.name())
        .ask(query)
        .orThrow(why ->
            context.refuse(
                host.name(), failure, why, "Fix the cause, then run the same command again."))
        .text();
  }
}
