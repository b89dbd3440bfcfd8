package io.groundwork.controller.component.kuberneteszookeeper;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.PodAddress;
import io.groundwork.controller.component.kubernetes.StatefulService;
import java.util.List;

/**
 * Passes when every pod reads what one of them writes.
 *
 * @param controlPlane the host with the client
 */
record WriteAndReadBack(String controlPlane, StatefulService service)
    implements EnsembleGate, TrialGate {
  private static final int ROUND_TRIP_MILLIS = 20_000;

  @Override
  public String name() {
    return "write and read back";
  }

  @Override
  public List<String> probeHosts() {
    return List.of(controlPlane);
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    int port = service.container().ports().get(0).number();
    return PodAddress.evaluate(
        nodeTrials,
        controlPlane,
        service,
        pods -> {
          List<String> members =
              pods.stream().map(pod -> IpAddresses.endpoint(pod.address(), port)).toList();
          return Verdict.ofText(
              nodeTrials.attempt(
                  controlPlane, new NodeQuery.ZkRoundTrip(members, ROUND_TRIP_MILLIS)));
        });
  }
}
