package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.recovery.QuorumStateFile;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.JsonField;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Determines the lines with which a broker or controller finds the controllers. */
public final class QuorumLines {
  /** Kafka writes this file in its format 1 exactly if kraft.version is 1. */
  private static final String STATE = "/" + RunningProcess.METADATA_LOG + "/quorum-state";

  private QuorumLines() {}

  /** Returns the paths on a controller's host that show which kind of quorum the cluster has. */
  public static List<String> pathsToInspect(Host host) {
    Stream<String> others =
        Controllers.isCombined(host) ? Broker.settings(host).logDirs().stream() : Stream.of();
    return Stream.concat(Stream.of(Controllers.settings(host).dataDir()), others)
        .distinct()
        .filter(MetaProperties::canInspect)
        .map(directory -> directory + STATE)
        .toList();
  }

  /**
   * Checks whether a controller's disk shows a dynamic quorum, whatever its properties say. Only
   * adopted and combined ones are asked.
   */
  static boolean isDynamic(Host host, Facts facts) {
    return states(host, facts)
        .flatMap(text -> JsonField.first("data_version", text).stream())
        .anyMatch(version -> version.matches("[1-9][0-9]*"));
  }

  private static Stream<String> states(Host host, Facts facts) {
    return pathsToInspect(host).stream()
        .flatMap(path -> facts.answer(new PathState(path)).optionalText().stream());
  }

  /** Returns the ids of the static voters on the disk of a controller that has a new system. */
  static Set<Integer> storedVoters(Host host, Facts facts) {
    return Controllers.process(host, facts).launch() != null
        ? Set.of()
        : states(host, facts).findFirst().map(QuorumStateFile::staticVoters).orElse(Set.of());
  }

  /**
   * Returns the lines for a process. With static voters, an adopted one keeps those that it was
   * started with, which may be both of Kafka's lines; a new broker gets the voters of the
   * controllers.
   */
  public static Map<String, String> of(
      PlanContext planContext, KafkaListeners listeners, RunningProcess process) {
    List<String> voters = staticVoters(planContext);
    Map<String, String> lines = new TreeMap<>(process.properties().values());
    lines.keySet().retainAll(List.of(Controllers.VOTERS, Controllers.BOOTSTRAP));
    if (voters.isEmpty()) {
      if (!lines.containsKey(Controllers.BOOTSTRAP)) {
        lines.clear(); // The quorum has just become dynamic.
      }
      lines.put(Controllers.BOOTSTRAP, bootstrapServers(planContext, listeners, process));
      return lines;
    }
    boolean isAdopted = Broker.settings(planContext.inventory().with(Broker.NAME).get(0)).adopted();
    return lines.isEmpty() || !isAdopted
        ? Map.of(Controllers.VOTERS, String.join(",", voters))
        : lines;
  }

  /**
   * Returns the voters as ID@HOST:PORT if the controllers have a static quorum; else none.
   * Groundwork creates no such quorum, and keeps one as it finds it.
   */
  public static List<String> staticVoters(PlanContext planContext) {
    List<Host> hosts =
        Controllers.hosts(planContext.inventory()).stream()
            .filter(host -> planContext.facts().containsKey(host.name()))
            .toList();
    if (hosts.stream().anyMatch(host -> isDynamic(host, planContext.facts(host)))) {
      return List.of();
    }
    return hosts.stream()
        .sorted(Comparator.comparing(Host::name))
        .map(host -> Controllers.process(host, planContext.facts(host)).voters())
        .filter(voters -> !voters.isEmpty())
        .findFirst()
        .orElseGet(() -> ofBrokers(planContext, hosts));
  }

  /** Only the brokers have the list once the machines of all controllers were reinstalled. */
  private static List<String> ofBrokers(PlanContext planContext, List<Host> controllers) {
    if (controllers.stream()
        .anyMatch(host -> Controllers.process(host, planContext.facts(host)).launch() != null)) {
      return List.of();
    }
    return planContext.hostsWith(Broker.NAME).stream()
        .map(host -> RunningProcess.ofBroker(planContext.facts(host)))
        .filter(broker -> broker.stage() == MetadataStage.KRAFT && !controllers.isEmpty())
        .map(RunningProcess::voters)
        .filter(voters -> !voters.isEmpty())
        .findFirst()
        .orElseGet(() -> ofDisks(planContext, controllers));
  }

  /**
   * Once all machines were reinstalled, the disks have the ids, and the inventory has the
   * addresses. A voter that the inventory lacks stays in the list, so that the review refuses a
   * smaller quorum.
   */
  private static List<String> ofDisks(PlanContext planContext, List<Host> controllers) {
    Map<Integer, String> voters = new TreeMap<>();
    for (Host host : controllers) {
      storedVoters(host, planContext.facts(host)).forEach(id -> voters.put(id, id + "@unknown"));
    }
    for (Controller each : Controllers.of(planContext).map(Controllers::all).orElse(List.of())) {
      voters.computeIfPresent(
          each.id(),
          (id, unknown) -> id + "@" + address(planContext, each.listeners(), each.host()));
    }
    return List.copyOf(voters.values());
  }

  /**
   * Returns the addresses that a process needs to find the controllers at its start. They need not
   * be complete, so a process keeps the list that it was started with as long as two of its
   * addresses, or the only one, still belong to controllers. Otherwise every change of the
   * controllers would restart all brokers. Controllers in the brokers' processes never change.
   */
  private static String bootstrapServers(
      PlanContext planContext, KafkaListeners listeners, RunningProcess process) {
    List<Host> hosts =
        Controllers.hosts(planContext.inventory()).stream()
            .sorted(Comparator.comparing(Host::name))
            .toList();
    List<String> present =
        hosts.stream().map(host -> address(planContext, listeners, host)).toList();
    List<String> kept = process.controllers();
    long valid =
        kept.stream()
            .filter(at -> present.contains(at) || hosts.stream().anyMatch(h -> isNameOf(at, h)))
            .count();
    boolean isFixed = !kept.isEmpty() && hosts.stream().anyMatch(Controllers::isCombined);
    return String.join(",", isFixed || valid >= Math.min(2, present.size()) ? kept : present);
  }

  /**
   * Returns the address of a controller for a process that has no list yet. An adopted one has that
   * under which the others know it: its certificate may lack the inventory's.
   */
  private static String address(PlanContext planContext, KafkaListeners listeners, Host host) {
    ControllerListener kept = Controllers.keptListener(host);
    if (kept == null) {
      return listeners.controllerAddress(host);
    }
    String advertised = kept.advertised().on(host.address()).toString();
    if (!kept.advertised().isOnEveryAddress()) {
      return advertised;
    }
    return Controllers.hosts(planContext.inventory()).stream()
        .filter(peer -> planContext.facts().containsKey(peer.name()))
        .sorted(Comparator.comparing(Host::name))
        .flatMap(peer -> Controllers.process(peer, planContext.facts(peer)).controllers().stream())
        .filter(at -> kept.isNamedBy(at, host))
        .findFirst()
        .orElse(advertised);
  }

  /**
   * Without a certificate, the host's address reaches a listener that is bound to its name, too.
   */
  private static boolean isNameOf(String address, Host host) {
    ControllerListener listener = Controllers.keptListener(host);
    if (listener == null) {
      return false;
    }
    ServiceAddress bound = listener.bound().on(host.address());
    return listener.isNamedBy(address, host)
        || (listener.scheme().isEmpty()
            && !IpAddresses.isLiteral(bound.host())
            && address.equals(IpAddresses.endpoint(host.address(), bound.port())));
  }
}
