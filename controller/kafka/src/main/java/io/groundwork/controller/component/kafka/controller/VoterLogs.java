package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * Finds the stopped voters that would start without a log, for starts that have no review. Such a
 * voter could help to elect a leader that lacks committed changes.
 */
public record VoterLogs(PlanContext hosts, NodeQueries nodeQueries) {

  /** Checks the unit of a ZooKeeper member, a controller or a broker. */
  public boolean areLost(Host host, String unit) {
    Facts facts = hosts.facts(host);
    if (facts.isListening(unit)) {
      return false;
    }
    return switch (unit) {
      case ZooKeeper.UNIT ->
          ZooKeeper.lacksLogs(host, facts)
              || lacksNotedLog(host, unit, ZooKeeper.directories(host));
      case Controllers.UNIT ->
          Controllers.of(hosts)
              .flatMap(
                  all -> new ControllerDataMove(all.controllerOn(host.name())).lostLog(nodeQueries))
              .isPresent();
      default ->
          Controllers.isCombined(host)
              && (new FixedVoters(host).emptyStart(facts).isPresent()
                  || lacksNotedLog(host, unit, new FixedVoters(host).directories()));
    };
  }

  private boolean lacksNotedLog(Host host, String unit, List<String> directories) {
    return FileDamage.lostLog(host.name(), hosts.facts(host), unit, directories, nodeQueries)
        .isPresent();
  }
}
