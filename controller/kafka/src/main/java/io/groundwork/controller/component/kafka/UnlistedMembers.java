package io.groundwork.controller.component.kafka;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.kafka.broker.UnlistedBrokers;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.controller.UnlistedVoters;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks for unlisted brokers and voters again, after a complete install has changed a running
 * cluster. The review accepts a missing answer, because the run may be the repair. But the end of
 * that run makes the hosts forget those that the inventory lacks.
 */
final class UnlistedMembers implements LiveStages {
  private final RunControl run;
  private boolean isDue;

  UnlistedMembers(RunControl run) {
    this.run = run;
  }

  @Override
  public List<Stage> expect(
      PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
    isDue =
        !drifted.isEmpty()
            && run.selectedComponents().contains(Broker.NAME)
            && run.changeableHosts().containsAll(planContext.inventory().hosts().keySet())
            && !checks(planContext).isEmpty();
    return List.of();
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    if (isDue && timing == Timing.FOLLOW_UP) {
      isDue = false;
      checks(present).forEach(this::require);
    }
    return List.of();
  }

  private static List<DeferredCheck> checks(PlanContext planContext) {
    return Stream.of(UnlistedBrokers.ofServing(planContext), UnlistedVoters.ofRunning(planContext))
        .flatMap(Optional::stream)
        .toList();
  }

  private void require(DeferredCheck check) {
    try {
      run.stopAtError(check.findings(run.nodeQueries()));
    } catch (IOException e) {
      // The gate waits for an answer, and reports why there is none.
      run.requireOpen(List.of(check));
    }
  }
}
