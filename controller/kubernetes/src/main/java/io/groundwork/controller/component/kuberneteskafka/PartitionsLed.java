package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.partitions.OfflinePartitions;
import io.groundwork.controller.component.kubernetes.PodAddress;
import io.groundwork.controller.component.kubernetes.StatefulService;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes when every partition has a leader. A pod is ready, and registers, also without that. */
record PartitionsLed(String controlPlane, StatefulService service, @Nullable Integer firstNodePort)
    implements BrokerGate {
  @Override
  public String name() {
    return "partitions have a leader";
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return evaluate(nodeQueries, offline -> offline.check(nodeQueries));
  }

  private Verdict evaluate(NodeQueries nodeQueries, Function<OfflinePartitions, Verdict> action) {
    return PodAddress.evaluate(
        nodeQueries,
        controlPlane,
        service,
        pods ->
            action.apply(
                new OfflinePartitions(
                    controlPlane,
                    BrokerGate.endpoints(pods, firstNodePort),
                    partition -> true,
                    "no partition is offline")));
  }

  /**
   * Opens the gate for the partitions that a pod has given up. Every install runs it, because the
   * pod may have started empty before the run, and leaves no trace of that.
   */
  record Election(PartitionsLed gate) implements Step {
    @Override
    public String name() {
      return "leaders elected";
    }

    @Override
    public String component() {
      return gate.component();
    }

    @Override
    public Duration timeout() {
      return gate.timeout();
    }

    @Override
    public boolean opensGates() {
      return true;
    }

    @Override
    public Verdict run(NodeChanges nodeChanges) {
      return gate.evaluate(nodeChanges, offline -> offline.elect(nodeChanges));
    }
  }
}
