package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.UnencryptedClients;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans how a running ensemble switches encryption on or off. Its own intermediate states come
 * before those of the brokers, and its last one after theirs: until then, brokers can connect in
 * both ways.
 */
record EncryptionChange(PlanContext planContext, Ensemble ensemble, ZooKeeperListeners listeners) {

  static EncryptionChange of(PlanContext planContext, Ensemble ensemble) {
    return new EncryptionChange(planContext, ensemble, ZooKeeperListeners.of(planContext));
  }

  /** Returns the intermediate states before the target. */
  List<Stage> stages() {
    Set<String> hosts = ensemble.members().stream().map(Member::name).collect(Collectors.toSet());
    List<Stage> steps = new ArrayList<>();
    for (ZooKeeperListeners step : listeners.steps()) {
      Ensemble.of(planContext, step)
          .map(then -> new ZooKeeperPhases(planContext, then).all())
          .ifPresent(phases -> steps.add(Stage.transition(step.describe(), hosts, phases)));
    }
    return steps;
  }

  /** Names the other clients of the plaintext port, if the run closes it. */
  void checkClients(UnencryptedClients clients, Findings findings) {
    if (listeners.present().isPlain() && !listeners.wanted().isPlain()) {
      for (Member member : ensemble.reachable()) {
        Integer started = RunningMember.of(planContext.facts(member.host())).clientPort(false);
        clients.check(
            member.host(),
            started == null ? member.settings().clientPort() : started,
            "Stop them, or give them another ensemble: this one will admit only the inventory's hosts.",
            findings);
      }
    }
  }

  /** Reports errors if the inventory changes something else that needs steps of its own. */
  void check(Findings findings) {
    if (listeners.present() == listeners.wanted()) {
      return;
    }
    for (Member member : ensemble.reachable()) {
      if (ZooKeeperListeners.hasForeignEncryption(planContext.facts(member.host()))) {
        new HostCheck(findings, member.name(), ZooKeeperChecklist.ZOOKEEPER_ENCRYPTION)
            .error(
                "the member encrypts its connections with certificates from zookeeper.properties",
                "members with other certificates could not connect to it",
                "Remove sslQuorum from zookeeper.properties in the steps of ZooKeeper's"
                    + " documentation, then set components.security.encryption.");
        return;
      }
    }
    HostCheck check =
        new HostCheck(findings, ensemble.queryHost(), ZooKeeperChecklist.ZOOKEEPER_ENCRYPTION);
    Set<Integer> wanted = ensemble.members().stream().map(Member::id).collect(Collectors.toSet());
    Set<Set<Integer>> lists = ServerLists.of(planContext, ensemble).ids();
    if (!lists.isEmpty() && !lists.equals(Set.of(wanted))) {
      check.error(
          "the inventory changes both the encryption and the members of ZooKeeper",
          "each takes several steps, in which the members must agree about the other",
          listeners.present() == EncryptionStage.PREFERRED && listeners.wanted().isEncrypted()
              ? "Run install with the former members first, which closes ZooKeeper's plaintext port."
              : "Change the members first, with components.security.encryption as it was.");
    } else if (MembershipMode.running(planContext, ensemble).stream()
        .anyMatch(mode -> mode != MembershipMode.PLAIN)) {
      check.error(
          "the inventory changes the encryption of members that run with dynamic_reconfig",
          "their list contains the unencrypted port, so it could not be closed",
          "First set dynamic_reconfig: false, with components.security.encryption as it was.");
    }
  }
}
