package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.broker.KafkaPhases;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.inventory.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs a combined broker that has lost partitions as a controller alone. The quorum needs its vote,
 * but its broker could lead with empty partitions until that quorum has taken it out of the ISRs.
 *
 * <p>A drop-in gives the unit another configuration file. So neither a reboot nor another command
 * can start the broker meanwhile, and the next recovery finds an interrupted one.
 */
public record ControllerOnly(PlanContext hosts) {
  private static final String PROPERTIES = "/etc/kafka/controller-only.properties";
  private static final String DROP_IN = Broker.UNIT + ".d/" + RecoveryFiles.CONTROLLER_ONLY;

  /** Checks whether a host has the drop-in. */
  public boolean isSet(Host host) {
    Facts.FileFact dropIns = hosts.facts(host).file(UnitDropIns.place(Broker.UNIT));
    return dropIns != null && dropIns.entries().contains(RecoveryFiles.CONTROLLER_ONLY);
  }

  /** Returns the hosts that have the drop-in. */
  public List<Host> present() {
    return hosts.hostsWith(Broker.NAME).stream().filter(this::isSet).toList();
  }

  /** Checks whether a broker has all its partitions, as far as its own disks show. */
  public boolean isWhole(Host host) {
    return !isSet(host) && damagedDirectories(host).isEmpty();
  }

  /** Returns the log directories of a broker that lack data. */
  public Set<String> damagedDirectories(Host host) {
    Facts facts = hosts.facts(host);
    Set<String> all = new TreeSet<>(PartitionDirectories.unmarked(host, facts));
    all.addAll(new BrokerData(host, facts).lacking().keySet());
    all.addAll(LogDirectoryChange.of(host, facts).dropped());
    return all;
  }

  /** Returns the combined brokers that are not whole. */
  public List<Host> needed() {
    return hosts.hostsWith(Broker.NAME).stream()
        .filter(host -> Controllers.isCombined(host) && !isWhole(host))
        .toList();
  }

  /** Returns the phase after which these hosts can only start their controllers. */
  public Phase begin(List<Host> members) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : members) {
      work.put(
          host.name(),
          List.of(
              new Directory(UnitDropIns.place(Broker.UNIT), "root", "root", "0755", false),
              dropIn(host),
              new Directory("/etc/kafka", "root", "root", "0755", false),
              properties(host)));
    }
    return new Phase(Broker.NAME, "Controller only", work);
  }

  /** Returns the phase that stops the controller, and lets the next start have both roles. */
  public Phase end(Host host) {
    Unit dropIn = dropIn(host);
    return new Phase(
        Broker.NAME,
        "Both roles",
        Map.of(
            host.name(),
            List.of(
                new ServiceStopped(Broker.UNIT, true),
                new File.Reverted(dropIn.startupFile(), dropIn.content()),
                new File.Reverted(PROPERTIES, properties(host).content()))));
  }

  private Unit dropIn(Host host) {
    String command =
        installed(host, Unit.class, ServiceUnit.path(Broker.UNIT))
            .content()
            .lines()
            .filter(line -> key(line).equals("ExecStart"))
            .findFirst()
            .orElseThrow();
    return new Unit(
        DROP_IN,
        "# Written by Groundwork: this broker lacks partitions. groundwork recover removes the file.\n[Service]\nExecStart=\n"
            + command.replace(Broker.PROPERTIES, PROPERTIES)
            + "\n");
  }

  private File properties(Host host) {
    File both = installed(host, File.class, Broker.PROPERTIES);
    KeptListeners listeners = KeptListeners.of(host).orElseThrow();
    String text =
        both.content()
            .lines()
            .map(line -> forController(line, listeners))
            .collect(Collectors.joining("\n", "", "\n"));
    return new File(
        PROPERTIES, text, both.owner(), both.group(), both.mode(), !both.secrets().isEmpty());
  }

  /** Kafka refuses a controller that has a broker's listener. */
  private static String forController(String line, KeptListeners listeners) {
    String key = key(line);
    return switch (key) {
      case "process.roles" -> key + "=controller";
      case KeptListeners.LISTENERS, KeptListeners.ADVERTISED, "early.start.listeners" -> {
        List<String> own =
            listeners.entries(key).stream()
                .filter(each -> listeners.isForControllers(each.split(":", 2)[0]))
                .toList();
        yield own.isEmpty() ? "" : key + "=" + String.join(",", own);
      }
      default -> line;
    };
  }

  private static String key(String line) {
    return line.split("=", 2)[0];
  }

  private <R extends Resource> R installed(Host host, Class<R> type, String path) {
    return new KafkaPhases(hosts, Brokers.of(hosts).orElseThrow())
        .withoutClusterChanges().stream()
            .flatMap(phase -> phase.resourcesByHost().getOrDefault(host.name(), List.of()).stream())
            .filter(each -> each.startupFile().equals(path))
            .map(type::cast)
            .findFirst()
            .orElseThrow();
  }
}
