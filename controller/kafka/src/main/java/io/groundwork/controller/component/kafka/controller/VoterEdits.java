package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.FirewallPorts;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.QuorumLines;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Refuses edits of the inventory that the voters cannot follow.
 *
 * <p>The voters' addresses are stored in the metadata log. A controller that starts with another
 * address tells the active one, which stores it. So the addresses can change one after the other
 * while there is a quorum. Without one, a candidate asks the others at their stored addresses: half
 * of the voters, rounded down, must still be there. A running broker that has lost the active
 * controller asks only at the addresses that it was started with, so one of these must stay, too.
 */
public record VoterEdits(PlanContext planContext, Controllers controllers, Findings findings) {
  private static final int READ_FILE_MILLIS = 30_000;

  public void check(NodeQueries nodeQueries) {
    for (Controller controller : controllers.reachable()) {
      FirewallPorts.check(
          findings,
          controller.host(),
          controller.process().facts(),
          controller.addresses().stream().map(ServiceAddress::port).toList());
    }
    List<String> fixed = QuorumLines.staticVoters(planContext);
    if (!fixed.isEmpty()) {
      checkStaticVoters(fixed);
    } else if (!StorageFormat.isFirstInstallation(planContext) && canElect(nodeQueries)) {
      checkFound();
    }
  }

  /** A static quorum can get neither other members nor other addresses while it runs. */
  private void checkStaticVoters(List<String> voters) {
    boolean isKept =
        voters.size() == controllers.all().size()
            && controllers.all().stream()
                .allMatch(each ->
                    voters.stream()
                            .anyMatch(voter ->
                                voter.startsWith(each.id() + "@")
                                    && voter.endsWith(":" + each.port()))
                        && (each.process().launch() == null || !isMoved(each, started(each))));
    if (!isKept) {
      refuse(
          KafkaChecklist.KAFKA_CONTROLLER_MEMBERS,
          "the controllers have the static voters "
              + String.join(",", voters)
              + ", but the inventory has other ids, addresses or ports",
          "the members of a static quorum cannot change",
          "Restore the controllers in the inventory.");
    }
    if (controllers.all().get(0).listeners().wanted().isEncrypted()) {
      refuse(
          KafkaChecklist.KAFKA_CONTROLLER_MEMBERS,
          "the controllers have static voters, but the inventory switches TLS on",
          "that needs another port for the controllers, and static voters keep theirs",
          "Remove components.security.");
    }
  }

  /** Reports addresses that would leave the cluster without a quorum; true if there are none. */
  private boolean canElect(NodeQueries nodeQueries) {
    List<Controller> all = controllers.all();
    if (all.stream().noneMatch(each -> isMoved(each, started(each)))) {
      return true;
    }

    Map<String, String> stored = storedVoters(nodeQueries);
    List<String> lost = new ArrayList<>();
    int voters = 0;
    for (Controller each : all) {
      ServiceAddress former =
          stored.isEmpty()
              ? started(each)
              : ServiceAddress.parse(stored.getOrDefault(each.id() + "/" + each.listenerName(), ""))
                  .orElse(null);
      voters += former == null ? 0 : 1;
      if (isMoved(each, former) && !each.addresses().contains(former)) {
        lost.add(each.name() + " " + former + " (now " + each.address() + ")");
      }
    }
    // The candidate has its own vote, whatever its address.
    int needed = new Quorum(voters).majority() - 1;
    if (voters - lost.size() >= needed) {
      return true;
    }
    refuse(
        KafkaChecklist.KAFKA_CONTROLLER_ADDRESS,
        "the cluster's metadata have other addresses for the controllers: "
            + String.join(", ", lost),
        "controllers look for each other at the stored addresses, so none could become active",
        "Give "
            + needed
            + " of them the stored address and port again, on the machine and in the inventory, and run install: the cluster then stores the new addresses of the others. Then change the rest, and run install again.");
    return false;
  }

  /** Reports running brokers that would find no controller any more. */
  private void checkFound() {
    for (Host host : planContext.hostsWith(Broker.NAME)) {
      RunningProcess broker = RunningProcess.ofBroker(planContext.facts(host));
      List<ServiceAddress> known =
          broker.controllers().stream()
              .flatMap(each -> ServiceAddress.parse(each).stream())
              .toList();
      if (broker.isListening() && !known.isEmpty() && known.stream().noneMatch(this::stays)) {
        refuse(
            KafkaChecklist.KAFKA_CONTROLLER_ADDRESS,
            "the broker on "
                + host.name()
                + " looks for the controllers at "
                + String.join(",", broker.controllers())
                + ", and none of them keeps its address and port",
            "running brokers would lose the controllers, and could not hand over their partitions",
            controllers.all().size() == 1
                ? "Run groundwork stop, then groundwork install."
                : "Keep the former address and port for one controller, in its host's block, and run install. Then change that one, and run install again. If all have changed already, run systemctl stop kafka on the brokers' hosts first.");
        return;
      }
    }
  }

  /** Either open port counts, because a change of the encryption takes steps of its own. */
  private boolean stays(ServiceAddress address) {
    for (Controller each : controllers.all()) {
      Host host = each.host();
      boolean hasPort =
          (each.listeners().present().isPlain() && address.port() == each.settings().port())
              || (host.has(SecuritySettings.NAME)
                  && address.port() == KafkaListeners.settings(host).controllerPort());
      if (hasPort
          && address.leadsTo(
              new ServiceAddress(host.address(), address.port()), each.process().facts())) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable ServiceAddress started(Controller controller) {
    return new KeptListeners(controller.process().properties().values())
        .bound().stream()
            .filter(
                each -> each.name().equals(controller.listenerName()) && !each.isOnEveryAddress())
            .findFirst()
            .map(each -> each.on(""))
            .orElse(null);
  }

  /** A name that the inventory no longer has may lead anywhere, so it counts as a move. */
  private static boolean isMoved(Controller controller, @Nullable ServiceAddress former) {
    ServiceAddress wanted = controller.addresses().get(0);
    return former != null
        && !former.equals(wanted)
        && !(IpAddresses.isLiteral(former.host())
            && former.leadsTo(wanted, controller.process().facts()));
  }

  /** Returns the addresses in the metadata log; empty if it cannot be read. */
  private Map<String, String> storedVoters(NodeQueries nodeQueries) {
    String directory =
        controllers.controllerOn(controllers.queryHost()).process().metadataDirectory();
    return directory == null
        ? Map.of()
        : nodeQueries
            .ask(controllers.queryHost(), new KafkaQuery.StoredVoters(directory, READ_FILE_MILLIS))
            .mapOrElse(ClusterAnswer.Voters::addresses, Map.of());
  }

  /** Refuses an inventory that has lost a voter: its host, its role, or its id. */
  public void checkVoters(NodeQueries nodeQueries) {
    new UnlistedVoters(controllers).review(planContext, nodeQueries, findings);
  }

  private void refuse(Check check, String seen, String why, String action) {
    findings.add(Finding.error(null, check, seen, why, action));
  }
}
