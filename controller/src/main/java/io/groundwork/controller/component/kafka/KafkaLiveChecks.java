package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The live checks of brokers or controllers.
 *
 * @param component the name of one of these two components
 */
public record KafkaLiveChecks(PlanContext planContext, String component) implements LiveChecks {
  @Override
  public void checkEdits(NodeQueries nodeQueries, Findings findings) {
    if (component.equals(Controllers.NAME)) {
      Controllers.of(planContext)
          .ifPresent(all -> new VoterEdits(planContext, all, findings).check(nodeQueries));
    } else {
      Brokers.of(planContext)
          .ifPresent(
              brokers -> {
                new BrokerEdits(planContext, brokers, findings).checkStoppedChroot(nodeQueries);
                UnlistedBrokers.check(planContext, brokers, nodeQueries, findings);
              });
    }
  }

  @Override
  public void checkStart(
      Host host, Collection<String> deleted, NodeQueries nodeQueries, Findings findings) {
    PropertyClasses.gate(planContext, component, host)
        .ifPresent(classes -> classes.report(nodeQueries, deleted, findings));
  }

  @Override
  public void checkValues(NodeQueries nodeQueries, Findings findings) {
    Brokers.of(planContext)
        .ifPresent(
            brokers ->
                new ValuesInForce(planContext, brokers, component).check(nodeQueries, findings));
  }

  /** A controller has one directory, and ends if it fails. */
  @Override
  public void checkDirectories(NodeQueries nodeQueries, Findings findings) {
    Brokers.of(planContext)
        .filter(brokers -> component.equals(Broker.NAME))
        .ifPresent(brokers -> new OfflineDirectories(brokers).check(nodeQueries, findings));
  }

  /**
   * Returns the finding for a process that did not answer. If the user's own authorizer denies the
   * question, that stays a warning: the cluster may be healthy.
   */
  static Finding noAnswer(String host, String what, Answer.@Nullable Failure failure) {
    return failure != null && failure.permanent()
        ? new Finding(
            host,
            "no-answer",
            Level.WARNING,
            what + " could not be read",
            failure.reason(),
            "Give User:ANONYMOUS the rights Describe and DescribeConfigs on the cluster.",
            false)
        : LiveChecks.noAnswer(host, what, failure == null ? "" : failure.reason());
  }
}
