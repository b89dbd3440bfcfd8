package io.groundwork.controller.component.kafkaconnect.cluster;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * A worker that runs on a host, or starts at its next boot. The inventory need not give the host
 * that role.
 *
 * @param started the lines that it was last started with
 */
public record InstalledWorker(Host host, StartedProperties started) {
  /** The property that puts all sinks into one consumer group. */
  public static final String SINK_GROUP = "consumer.group.id";

  private static final String SERVERS = "bootstrap.servers";

  /** Returns the requests that show one. */
  public static List<FactRequest<?>> requests() {
    List<FactRequest<?>> requests =
        StartedProperties.requests(
            Worker.UNIT, Worker.PROPERTIES, List.of(SERVERS + "=", SINK_GROUP + "="));
    requests.add(new PathState(ServiceUnit.enabledLink(Worker.UNIT)));
    return requests;
  }

  /** Returns those on the hosts that can be reached. */
  public static List<InstalledWorker> all(PlanContext planContext) {
    List<InstalledWorker> all = new ArrayList<>();
    for (Host host : planContext.inventory().hosts().values()) {
      Facts facts = planContext.facts().getOrDefault(host.name(), Facts.NONE);
      if (facts.exists(ServiceUnit.enabledLink(Worker.UNIT)) || facts.isListening(Worker.UNIT)) {
        all.add(
            new InstalledWorker(
                host, new InstalledMachine(facts).startedWith(Worker.UNIT, Worker.PROPERTIES)));
      }
    }
    return all;
  }

  /** Returns the addresses at which it looks for the brokers. */
  public List<ServiceAddress> servers() {
    return started.list(SERVERS).stream()
        .flatMap(each -> ServiceAddress.parse(each).stream())
        .toList();
  }
}
