package io.groundwork.controller.engine.review;

import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds what a plan may open only with {@code install --go-back}: a lower encryption, and the
 * rights and networks that an older inventory gives back.
 */
record Openings(RunContext context, ClusterPlan plan, OlderInventory older) {
  private static final String OPTION = "'groundwork install --go-back'";
  private static final int SHOWN = 100;

  /** Returns them for a command; the others keep what runs. */
  List<Issue> of(ChangingCommand command) {
    List<Issue> all = new ArrayList<>();
    if (command == ChangingCommand.INSTALL || command.removesHost()) {
      for (AccessControl component : context.components(AccessControl.class)) {
        component.loweredEncryption(plan.planContext()).ifPresent(all::add);
      }
    }
    if (command == ChangingCommand.INSTALL && older.isOlder()) {
      givenBack().ifPresent(all::add);
    }
    return all.stream()
        .map(each -> each.withNext(each.next() + " To go back on purpose, run " + OPTION + "."))
        .toList();
  }

  private Optional<Issue> givenBack() {
    List<String> opened = new ArrayList<>();
    for (AccessControl component : context.components(AccessControl.class)) {
      opened.addAll(component.grantedRights(plan.planContext(), ComponentRecords.planned(plan)));
      opened.addAll(admissions(component));
    }
    if (opened.isEmpty()) {
      return Optional.empty();
    }
    int more = opened.size() - SHOWN;
    return Optional.of(
        new Issue(
            "this older inventory opens: "
                + String.join("; ", opened.subList(0, Math.min(SHOWN, opened.size())))
                + (more > 0 ? "; and " + more + " more, which 'groundwork plan --diff' shows" : ""),
            older.knowsAdmissions()
                ? "a newer inventory was installed without that"
                : "a newer inventory was installed, by a release that did not record its networks",
            "Get the newer inventory."));
  }

  /** A component that the plan leaves as it is opens nothing. */
  private List<String> admissions(AccessControl component) {
    if (plan.drifted(component.schema().name()).isEmpty()) {
      return List.of();
    }
    Map<String, List<String>> hostsByText = new TreeMap<>();
    for (Host host : context.selectedHosts(plan.planContext(), component)) {
      older.added(host, component).stream()
          .map(Admission::text)
          .distinct()
          .forEach(
              text -> hostsByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(host.name()));
    }
    return hostsByText.entrySet().stream()
        .map(each -> each.getKey() + " (" + Format.shortList(each.getValue()) + ")")
        .toList();
  }
}
