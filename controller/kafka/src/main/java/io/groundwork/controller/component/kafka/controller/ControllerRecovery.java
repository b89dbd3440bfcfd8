package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a controller can join again with an empty disk. The voters without it must be a
 * majority: they have everything that was committed, and it copies that from them.
 *
 * @param others the other controllers; null if there are none, or if one of them is unknown
 * @param stage that of the inventory
 */
public record ControllerRecovery(Host host, @Nullable Controllers others, MetadataStage stage)
    implements MemberRecovery {

  @Override
  public String component() {
    return Controllers.NAME;
  }

  /**
   * Needs no quorum if the inventory has the role only for the way back to ZooKeeper. A single
   * controller is never given up: no other host shows whether the brokers still follow it.
   */
  @Override
  public List<Gate> othersHealthyGates() {
    return stage.hasControllers() || others == null ? removalGates() : List.of();
  }

  @Override
  public List<Gate> deregisteredGates() {
    return List.of();
  }

  @Override
  public List<Gate> removalGates() {
    return List.of(new QuorumWithoutController(host, others));
  }

  /** Returns the id that the other controllers know for this address. */
  @Override
  public Host withRememberedId(Host host, Facts facts, NodeQueries nodeQueries) {
    boolean known =
        Controllers.settings(host).id() != null
            || MetaProperties.of(facts, Controllers.settings(host).dataDir()) != null;
    if (known || others == null) {
      return host;
    }
    QueryResult<Answer.Quorum> quorum = others.quorum(nodeQueries);
    for (QuorumMember voter : quorum.map(Answer.Quorum::voters).orElse(List.of())) {
      if (Controllers.isAt(voter.endpoint(), host)) {
        return MemberIds.withId(host, Controllers.NAME, voter.id());
      }
    }
    return host;
  }

  /** Returns none, because the others have all committed metadata. */
  @Override
  public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
    return List.of();
  }

  /** Passes when the voters without one host have caught up and are a majority. */
  record QuorumWithoutController(Host without, @Nullable Controllers others) implements Gate {

    @Override
    public String name() {
      return "controllers without " + without.name();
    }

    @Override
    public String component() {
      return Controllers.isCombined(without) ? Broker.NAME : Controllers.NAME;
    }

    /** Allows for an election, not for a repair. */
    @Override
    public Duration timeout() {
      return Duration.ofSeconds(20);
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return others == null
          ? new Verdict.Never(
              "no other controller is known: the cluster's metadata are only on the disk of "
                  + without.name())
          : ControllerGate.evaluate(others, nodeQueries, quorum -> evaluate(others, quorum));
    }

    /** Counts by id: a voter may have any name of its machine as its address, or report none. */
    private static Verdict evaluate(Controllers others, Answer.Quorum quorum) {
      List<Integer> left =
          quorum.voters().stream()
              .filter(voter -> others.all().stream().anyMatch(each -> each.id() == voter.id()))
              .filter(ControllerGate::hasCaughtUp)
              .map(QuorumMember::id)
              .sorted()
              .toList();
      int voters = quorum.voters().size();
      return new Quorum(voters).isMajority(left.size())
          ? new Verdict.Pass(left + " of " + voters + " voters are a majority without it")
          : new Verdict.NotYet(
              "only " + left + " of " + voters + " voters have caught up, which is no majority");
    }
  }
}
