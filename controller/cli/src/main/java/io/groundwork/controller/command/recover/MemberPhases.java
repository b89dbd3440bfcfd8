package io.groundwork.controller.command.recover;

import io.groundwork.agent.resource.Group;
import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.agent.resource.KafkaVoter;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.User;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.StorageProvider;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.component.shared.check.MetricServed;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The phases with which a recovery starts members. A member starts with the files that it has, so
 * that a recovery applies no edit. Only a host that is rebuilt gets the inventory's.
 *
 * @param names of the members' hosts
 * @param toRebuild names of the hosts that are rebuilt
 */
record MemberPhases(
    RunContext context,
    PlanContext hosts,
    Set<String> names,
    Set<String> components,
    Set<String> toRebuild) {

  /**
   * Returns what a new system needs before it gets the copy: disks, Java, keys, files and the user.
   * The unit comes later, so that nothing can start it without data.
   */
  List<Phase> preparation() {
    Set<String> rebuilt = new TreeSet<>(names);
    rebuilt.retainAll(toRebuild);
    if (rebuilt.isEmpty()) {
      return List.of();
    }
    Map<String, Component> all = context.runInputs().components();
    Set<String> earlier =
        context.runInputs().playbook().plays().stream()
            .map(Play::component)
            .takeWhile(name -> !(all.get(name) instanceof MemberComponent))
            .filter(name -> !(all.get(name) instanceof StorageProvider))
            .collect(Collectors.toSet());
    List<Phase> phases =
        new ArrayList<>(
            PhaseList.of(context, hosts, rebuilt, context.selectedComponents()).phases());
    phases.removeIf(phase -> !earlier.contains(phase.component()) && !phase.precedesServices());
    for (Phase phase : PhaseList.of(context, hosts, rebuilt, components).phases()) {
      if (phase.has(User.class)) {
        phases.add(only(phase, (host, each) -> each instanceof User || each instanceof Group));
      }
    }
    return phases;
  }

  /** Returns the phases that start the members, with their gates. */
  List<Phase> start() {
    List<Phase> all = PhaseList.of(context, hosts, names, components).phases();
    return ClusterAccounts.leaveToInstall(hosts, TopicPhases.leaveTopics(all)).stream()
        .map(this::withoutEdits)
        .map(MemberPhases::withoutMetrics)
        .toList();
  }

  /** Returns the phases up to each start, without the gates and steps that need all brokers. */
  List<Phase> startOnly() {
    List<Phase> phases = new ArrayList<>();
    Set<String> started = new HashSet<>();
    for (Phase phase : start()) {
      if (!started.contains(phase.component()) && !phase.has(KafkaResource.class)) {
        phases.add(phase.withGates(List.of()).withSteps(List.of()));
      }
      if (phase.rollingRestartPolicy() != null) {
        started.add(phase.component());
      }
    }
    return phases;
  }

  /** Returns a service that only has to run, whatever files it was started with. */
  static Service running(String unit) {
    return new Service(unit, List.of(), "", "");
  }

  /** No cluster needs its metrics to serve, and the inventory's may not be installed yet. */
  static Phase withoutMetrics(Phase phase) {
    return phase.withGates(
        phase.gates().stream().filter(gate -> !(gate instanceof MetricServed)).toList());
  }

  private Phase withoutEdits(Phase phase) {
    Phase kept =
        only(
            phase,
            (host, each) ->
                toRebuild.contains(host) || each instanceof Service || each instanceof KafkaVoter);
    Map<String, List<Resource>> work = new LinkedHashMap<>(kept.resourcesByHost());
    work.replaceAll((host, all) ->
        all.stream()
            .map(each ->
                each instanceof Service service && !toRebuild.contains(host)
                    ? running(service.unit())
                    : each)
            .toList());
    return phase.with(work);
  }

  private static Phase only(Phase phase, BiPredicate<String, Resource> isKept) {
    Map<String, List<Resource>> work = new LinkedHashMap<>(phase.resourcesByHost());
    work.replaceAll((host, all) -> all.stream().filter(each -> isKept.test(host, each)).toList());
    work.values().removeIf(List::isEmpty);
    return phase.with(work);
  }
}
