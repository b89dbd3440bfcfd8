package io.groundwork.controller.command.recover;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.recovery.CopyHolder;
import io.groundwork.controller.component.kafka.recovery.MetadataQuorum;
import io.groundwork.controller.component.kafka.recovery.QuorumSurvey;
import io.groundwork.controller.engine.RunContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The phases with which a quorum comes back.
 *
 * @param toRebuild names of the hosts that are rebuilt
 */
record QuorumPhases(
    RunContext context, PlanContext hosts, MetadataQuorum quorum, Set<String> toRebuild) {

  /** Returns the members whose hosts answer. */
  List<CopyHolder> members() {
    return quorum.members().stream().filter(each -> !hosts.isUnreachable(each.host())).toList();
  }

  Set<String> names() {
    return members().stream().map(CopyHolder::name).collect(Collectors.toCollection(TreeSet::new));
  }

  Set<String> components() {
    return quorum.members().stream().map(CopyHolder::component).collect(Collectors.toSet());
  }

  /** The hold keeps systemd from starting a member, should its machine reboot meanwhile. */
  Phase stop() {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (CopyHolder member : members()) {
      String hold = new DataHold(member.unit()).paths().get(0);
      work.put(
          member.name(), List.of(File.ofRecord(hold, ""), new ServiceStopped(member.unit(), true)));
    }
    return new Phase(quorum.name(), "Stop", work);
  }

  List<Phase> preparation() {
    return ofMembers().preparation();
  }

  private MemberPhases ofMembers() {
    return new MemberPhases(context, hosts, names(), components(), toRebuild);
  }

  /**
   * @param label names the place of what is set aside
   */
  Phase replacement(QuorumSurvey survey, String label) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    survey
        .ofVoters()
        .forEach(each -> work.put(each.holder().name(), List.of(survey.replacement(each, label))));
    return new Phase(quorum.name(), "Recover", work);
  }

  /** Returns the phases that start the members. No gate of a broker can pass before the quorum. */
  List<Phase> start() {
    if (!components().contains(Broker.NAME)) {
      return ofMembers().start();
    }
    List<Phase> phases = new ArrayList<>();
    ofMembers().startOnly().forEach(phase -> phases.add(phase.withPolicy(null)));
    return phases;
  }
}
