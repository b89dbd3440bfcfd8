package io.groundwork.controller.engine.review;

import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.DiskRelief;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RecordFiles;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.facts.UnreadableParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Writes the records that the review reads, at the moments of a run when they change. */
record RunRecords(
    RunContext context,
    ChangingCommand command,
    Target target,
    ClusterRecords cluster,
    DataRecords data,
    HostRecords hosts) {

  /** Records a change that is about to begin. */
  void begin(IntendedChange change, OlderInventory history, DataReview review) {
    if (command == ChangingCommand.HAND_BACK && change.removal() != null) {
      // The former installation may use the same unit, with other directories.
      apply(List.of(data.release(change.removal(), false)));
    }
    if (command.appliesInventory()) {
      List<Map<String, Resource>> further =
          new ArrayList<>(new ComponentRecords(context).changes(change.plan()));
      further.add(history.records(change.plan()));
      RecordableMarks marks = RecordableMarks.before(context, change.plan());
      further.add(data.begin(change.plan(), review, marks.unreviewed()));
      apply(List.of(change.plan().foundStates(), hosts.reinstalled(change.plan())));
      further.add(0, cluster.installing(change.plan(), marks));
      apply(further);
      cluster.names().reportNewName(change.plan());
      // A host that the others list before it has any record would look reinstalled.
      apply(List.of(hosts.installing(change.plan(), target, marks)));
    }
  }

  void forgetData(List<GoneDirectory> lost) {
    apply(List.of(data.forget(lost)));
  }

  void recordData(IntendedChange change) {
    RecordableMarks marks = RecordableMarks.after(context, change.plan());
    if (!marks.equals(RecordableMarks.before(context, change.plan()))) {
      apply(List.of(cluster.installing(change.plan(), marks)));
      apply(List.of(hosts.installing(change.plan(), target, marks)));
    }
    apply(List.of(data.pending(), hosts.installed()));
    apply(
        new DiskReserves(context, change.plan().planContext())
            .restore(change.plan().itemsByHost().keySet()));
  }

  /** Records a removal that has been carried out. */
  void release(IntendedChange change) {
    IntendedChange.Removal removal = change.removal();
    if (removal != null) {
      context.passedGates().forget(removal.hosts());
      apply(new DiskReserves(context, removal.planContext()).release(removal));
      if (command != ChangingCommand.HAND_BACK) {
        apply(List.of(data.release(removal, !change.deletesData())));
      }
      apply(
          cluster.release(
              removal,
              !change.deletesData() && command != ChangingCommand.HAND_BACK,
              command == ChangingCommand.REMOVE_HOST));
    }
    apply(List.of(hosts.removed(target)));
    apply(List.of(hosts.roundWithout(target)));
  }

  private void apply(List<Map<String, Resource>> records) {
    new RecordFiles(context).apply(records);
  }

  /** Computes the changes of the hosts' reserves. Like their records, these count as no drift. */
  private record DiskReserves(RunContext context, PlanContext hosts) {
    List<Map<String, Resource>> restore(Set<String> on) {
      return changes(on, context.selectedComponents(), reserve -> reserve);
    }

    List<Map<String, Resource>> release(IntendedChange.Removal removal) {
      return changes(
          removal.hosts(),
          removal.components(),
          reserve -> DiskReserve.Released.all(reserve.directories()));
    }

    private List<Map<String, Resource>> changes(
        Set<String> on, Set<String> components, Function<DiskReserve, Resource> change) {
      List<Map<String, Resource>> changes = new ArrayList<>();
      for (String name : components) {
        if (context.runInputs().components().get(name) instanceof DiskRelief component) {
          hosts.hostsWith(name).stream()
              .filter(host -> on.contains(host.name()))
              .filter(host -> !new UnreadableParts(context, hosts).on(host.name()).contains(name))
              .forEach(
                  host -> changes.add(Map.of(host.name(), change.apply(component.reserve(host)))));
        }
      }
      return changes;
    }
  }
}
