package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a broker that is a controller, too, can rejoin with an empty disk: as a broker,
 * and while the other voters are a majority that has everything that was committed.
 *
 * @param others the other controllers; null if there are none, or if one of them is unknown
 */
public record CombinedRecovery(MemberRecovery broker, Host host, @Nullable Controllers others)
    implements MemberRecovery {

  @Override
  public String component() {
    return broker.component();
  }

  @Override
  public List<Gate> othersHealthyGates() {
    return withQuorum(broker.othersHealthyGates());
  }

  @Override
  public List<Gate> repairGates() {
    return withQuorum(broker.repairGates());
  }

  @Override
  public List<Step> salvageSteps(Facts facts, Set<String> lost) {
    return broker.salvageSteps(facts, lost);
  }

  @Override
  public List<Gate> deregisteredGates() {
    return withQuorum(broker.deregisteredGates());
  }

  @Override
  public List<Gate> removalGates() {
    return withQuorum(broker.removalGates());
  }

  private List<Gate> withQuorum(List<Gate> gates) {
    List<Gate> all = new ArrayList<>(gates);
    all.add(new ControllerRecovery.QuorumWithoutController(host, others));
    return all;
  }

  @Override
  public OptionalLong bytesToCopy(NodeQueries nodeQueries) {
    return broker.bytesToCopy(nodeQueries);
  }

  @Override
  public Host withRememberedId(Host host, Facts facts, NodeQueries nodeQueries) {
    return broker.withRememberedId(host, facts, nodeQueries);
  }

  @Override
  public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
    List<DataLoss> losses = new ArrayList<>(broker.dataLosses(facts, nodeQueries));
    if (others == null || !others.isStatic()) {
      new FixedVoters(host).lostVote(facts).ifPresent(losses::add);
    }
    return losses;
  }

  @Override
  public List<SoleCopy> soleCopies(List<Part> parts, Facts facts, NodeQueries nodeQueries) {
    List<SoleCopy> sole = new ArrayList<>(broker.soleCopies(parts, facts, nodeQueries));
    if (others == null || !others.isStatic()) {
      String why = "its vote belongs to its metadata, and only Kafka's own tools give it a new one";
      boolean losesVote = new FixedVoters(host).lostVote(facts).isPresent();
      parts.stream()
          .filter(part ->
              part.content() == Content.METADATA
                  || (losesVote && part.content() == Content.IDENTITY))
          .forEach(part -> sole.add(new SoleCopy(part, why, null)));
    }
    return sole;
  }

  @Override
  public Optional<String> soleData(NodeQueries nodeQueries) {
    return others == null || !others.isStatic()
        ? Optional.of("the vote of its controller belongs to that directory")
        : broker.soleData(nodeQueries);
  }
}
