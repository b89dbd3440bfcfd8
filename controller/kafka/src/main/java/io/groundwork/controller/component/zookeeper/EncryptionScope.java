package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Refuses a change of encryption that --only splits between ZooKeeper and its brokers, if the
 * brokers would then use a port that ZooKeeper does not serve.
 *
 * @param isInRun whether the run applies a component on a host
 */
public record EncryptionScope(PlanContext planContext, BiPredicate<String, String> isInRun) {
  /** Kafka's packages depend on this one, so their names cannot be imported. */
  private static final String BROKER = "kafka";

  /** Checks a run that gives the brokers the inventory's configuration. */
  public void checkOmittedMembers(Findings findings) {
    ZooKeeperListeners listeners = ZooKeeperListeners.of(planContext);
    boolean needsTls = listeners.wanted().isPreferred();
    boolean isOpen = needsTls ? listeners.present().isEncrypted() : listeners.present().isPlain();
    if (!isOpen && omitted(ZooKeeper.NAME).size() == planContext.hostsWith(ZooKeeper.NAME).size()) {
      refuse(
          findings,
          "the brokers would connect to ZooKeeper "
              + (needsTls ? "with" : "without")
              + " TLS, but its port for that is closed");
    }
  }

  /** Checks a run that changes ZooKeeper. */
  void checkOmittedBrokers(Findings findings) {
    ZooKeeperListeners listeners = ZooKeeperListeners.of(planContext);
    if (listeners.present() == listeners.wanted()) {
      return;
    }
    List<String> cutOff =
        omitted(BROKER).stream()
            .filter(host -> losesPort(host, listeners))
            .map(Host::name)
            .toList();
    if (!cutOff.isEmpty()) {
      refuse(
          findings,
          "ZooKeeper would close the port that the brokers on "
              + Format.shortList(cutOff)
              + " use");
    }
  }

  private boolean losesPort(Host broker, ZooKeeperListeners listeners) {
    Facts facts = planContext.facts(broker);
    String unit = BROKER + ".service";
    List<Integer> used =
        new InstalledMachine(facts)
            .startedWith(unit, "/etc/kafka/server.properties").list("zookeeper.connect").stream()
                .flatMap(each -> ServiceAddress.parse(each.replaceFirst("/.*", "")).stream())
                .map(ServiceAddress::port)
                .toList();
    return !used.isEmpty()
        && facts.isListening(unit)
        && planContext.hostsWith(ZooKeeper.NAME).stream()
            .noneMatch(member -> used.stream().anyMatch(port -> listeners.willServe(member, port)));
  }

  private List<Host> omitted(String component) {
    return planContext.hostsWith(component).stream()
        .filter(host -> !isInRun.test(component, host.name()))
        .toList();
  }

  private static void refuse(Findings findings, String seen) {
    findings.add(
        Finding.error(
            null,
            ZooKeeperChecklist.ZOOKEEPER_ENCRYPTION,
            seen,
            "the inventory changes security.encryption, and this run changes only one side of that connection",
            "Run install without --only and --limit."));
  }
}
