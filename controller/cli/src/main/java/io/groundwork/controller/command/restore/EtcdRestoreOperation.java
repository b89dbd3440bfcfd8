package io.groundwork.controller.command.restore;

import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.BackupFile;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.hosts.HostsComponent;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.cluster.EtcdRestore;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.cluster.OmittedControlPlanes;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Takes a Kubernetes cluster back to the etcd of a backup. It needs no API server, and also brings
 * back control planes that have a new system. {@link EtcdRestore} defines the steps.
 *
 * @param gone the control planes that the inventory lacks, and that never return with their data
 */
public record EtcdRestoreOperation(
    RestoreOptions options, BackupFile file, GivenHostKeys hostKeys, Set<String> gone)
    implements Operation {
  private static final int READ_MILLIS = 60_000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  @Override
  public void run(RunContext context) {
    for (Host host : KubeNode.controlPlanes(context.runInputs().inventory())) {
      if (gone.contains(host.name())) {
        throw new InvalidInputException(
            "--gone " + host.name(),
            "the inventory still has this control plane",
            "Delete it from the inventory, or leave it out of --gone.");
      }
    }
    if (!hostKeys.accept(context, options)) {
      return;
    }
    PlanContext hosts = options.connect(context);
    ReviewedChange<?> reviewed =
        new ChangeReview(context, ChangingCommand.RESTORE_ETCD)
            .require(hosts, all -> new IntendedChange.InCluster(all, true));
    Backup.Etcd etcd = saved(hosts.inventory());
    EtcdRestore restore =
        new EtcdRestore(hosts, etcd.controlPlanes(), presentFiles(context, hosts));
    restore
        .refusal(options.backup().cluster())
        .or(() -> new OmittedControlPlanes(restore).refusal(gone, context.sessionPool()))
        .ifPresent(each -> context.refuse(each.failure(null)));
    List<GoneDirectory> lostData = goneData(context, hosts);
    Set<String> rebuilt =
        restore.rebuilt().stream().map(KubeNode::name).collect(Collectors.toSet());
    PlanContext withArchives =
        rebuilt.isEmpty() ? hosts : new ClusterReader(context).withArchives(hosts.facts());
    describe(context, restore);
    restore.warnings().forEach(context::report);
    if (!options.dryRun()) {
      reviewed.confirm(
          options.consent(),
          List.of(
              "Kubernetes goes back to "
                  + options.source()
                  + ", and access that was revoked since then returns."));
      String aside = "before-restore-" + TIME.format(Instant.now());
      new PresentEtcd(context, file).save(hosts, aside);
      KubeNode.all(hosts).forEach(node -> context.hostOutcomes().markChanged(node.name()));
      install(context, withArchives, rebuilt, EtcdRestore::beforeKubeadm);
      replace(context, restore, etcd, aside, lostData);
      if (!rebuilt.isEmpty()) {
        install(
            context,
            new ClusterReader(context).refresh(withArchives),
            rebuilt,
            EtcdRestore::network);
        context.note(
            null,
            KubeNode.NAME,
            "run 'groundwork install' next, for all else that "
                + Format.shortList(List.copyOf(new TreeSet<>(rebuilt)))
                + " had");
      }
      restore.finalGates().forEach(gate -> new GateRunner(context).requireOpen(List.of(gate)));
    }
    restore
        .controlPlanes()
        .forEach(node ->
            options.report(
                context,
                node.name(),
                KubeNode.NAME,
                "data of etcd",
                new Difference(
                    "state",
                    rebuilt.contains(node.name()) ? "none of this cluster" : "present",
                    "as of " + options.backup().created())));
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private Backup.Etcd saved(Inventory inventory) {
    if (KubernetesCluster.of(inventory).isEmpty()) {
      throw new InvalidInputException(
          "--etcd",
          "the inventory describes no Kubernetes cluster",
          "Give the inventory of that cluster.");
    }
    if (options.backup().etcd() == null) {
      throw new InvalidInputException(
          "--etcd",
          "this backup has no snapshot of etcd",
          "'groundwork restore FILE' lists what it has.");
    }
    return options.backup().etcd();
  }

  /** Every control plane must answer: one that is left out could go on serving the former state. */
  private static Map<String, EtcdAnswer.NodeFiles> presentFiles(
      RunContext context, PlanContext hosts) {
    Map<String, EtcdAnswer.NodeFiles> files = new HashMap<>();
    for (Host host : KubeNode.controlPlanes(hosts.inventory())) {
      String name = host.name();
      if (hosts.isUnreachable(host)) {
        Advice advice =
            Advice.when(
                    Advice.Premise.MACHINE_DOWN,
                    AdviceStep.HostTask.SWITCH_ON.on(name),
                    AdviceStep.again())
                .or(
                    Advice.Premise.REINSTALLED,
                    AdviceStep.again("--host-key", name + "=FINGERPRINT"))
                .or(
                    Advice.Premise.MACHINE_LOST,
                    AdviceStep.HostTask.REPLACE_MACHINE.on(name),
                    AdviceStep.again("--host-key", name + "=FINGERPRINT"));
        throw context.refuse(
            new Event.Failed(
                name,
                EtcdRestore.REFUSED,
                "every control plane must take part",
                advice,
                ExitCodes.UNREACHABLE));
      }
      files.put(
          name,
          context
              .sessionPool()
              .ask(name, new EtcdQuery.ReadFiles(READ_MILLIS))
              .orThrow(why ->
                  context.refuse(
                      name,
                      EtcdRestore.REFUSED,
                      why,
                      "Remove the cause, then run the command again.")));
    }
    return files;
  }

  /** Returns etcd's directories that have lost their data. None may be waiting for its disk. */
  private static List<GoneDirectory> goneData(RunContext context, PlanContext hosts) {
    List<GoneDirectory> gone =
        new MissingData(context, hosts)
            .all().stream()
                .filter(each ->
                    each.path().equals(KubernetesMember.ETCD_DATA) && each.recorded() != null)
                .toList();
    context.stopAtError(
        gone.stream()
            .filter(each -> !each.isAtItsMountPoint())
            .map(each -> each.finding(Event.Level.ERROR))
            .toList());
    return gone;
  }

  private void describe(RunContext context, EtcdRestore restore) {
    for (KubeNode node : restore.rebuilt()) {
      context.note(
          node.name(),
          KubeNode.NAME,
          node.isMember()
              ? "its keys and manifests are set aside, and it gets those of the backup"
              : "it is prepared as by install, and gets the keys and manifests of the backup");
    }
    context.note(
        null,
        KubeNode.NAME,
        "the present state is saved first. The API does not answer while all control planes get the snapshot, and all kubelets restart. Nodes that the inventory lacks are deleted, unless they report");
    context.report(
        Event.Finding.warning(
            null,
            KubeadmChecklist.RESTORE_ETCD,
            "Kubernetes forgets every change since "
                + options.backup().created()
                + ", and access that was revoked since then returns",
            "deleted Secrets, tokens, service accounts and role bindings are valid again; pods that were created later are stopped",
            "Revoke that access again afterwards."));
    for (Host host : restore.hosts().inventory().with(KubeNode.NAME)) {
      if (restore.hosts().isUnreachable(host)) {
        context.report(
            Event.Finding.warning(
                host.name(),
                KubeadmChecklist.RESTORE_ETCD,
                "its kubelet is not restarted",
                "it may act on objects that the cluster has forgotten",
                "When it is back, run: groundwork reboot --limit " + host.name()));
      }
    }
  }

  /** Applies some of the phases with which install makes these hosts nodes. */
  private static void install(
      RunContext context,
      PlanContext hosts,
      Set<String> rebuilt,
      Function<List<Phase>, List<Phase>> part) {
    if (!rebuilt.isEmpty()) {
      PhaseList all =
          PhaseList.of(
              context, hosts, rebuilt, Set.of(Baseline.NAME, HostsComponent.NAME, KubeNode.NAME));
      new StageRunner(context).applyIfDrifted(hosts, part.apply(all.phases()));
    }
  }

  private void replace(
      RunContext context,
      EtcdRestore restore,
      Backup.Etcd etcd,
      String aside,
      List<GoneDirectory> lostData) {
    GateRunner runner = new GateRunner(context);
    long bump = restore.revisionBump(Instant.now());
    var _ =
        file.read(
            new SnapshotUpload(
                context,
                restore.controlPlanes().stream().map(KubeNode::name).toList(),
                etcd.snapshot().size()));
    runner.run(restore.prepareSteps(etcd.snapshot().sha256(), bump));
    context.note(
        null,
        KubeNode.NAME,
        "the control planes stop now. If this run does not finish, run the same command again");
    runner.run(restore.replaceSteps(aside));
    for (GoneDirectory each : lostData) {
      // The guard of the kubelet would not take a new disk for the recorded one.
      Resource record = new RecordedData(List.of(each.declared()), List.of(), List.of(each.path()));
      new StageRunner(context)
          .applyIfDrifted(
              restore.hosts(),
              List.of(new Phase(KubeNode.NAME, "Restore", Map.of(each.host(), List.of(record)))));
    }
    runner.run(restore.startSteps());
    runner.requireOpen(restore.servingGates(bump));
    runner.run(restore.nodeSteps());
  }
}
