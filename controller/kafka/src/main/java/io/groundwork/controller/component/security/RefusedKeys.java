package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.ClusterKeys.Started;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The lists of single hosts' keys that brokers and controllers refuse. A running member reads its
 * list again, so a longer one needs no restart. A key is known by the subject of its certificate,
 * which contains its number.
 *
 * <p>A list never gets shorter. A retired key joins it only when no member uses it any more.
 */
final class RefusedKeys {
  private static final String SUBJECT = "CN=";

  private final PlanContext planContext;
  private final RetiredKeys retired;
  private final List<Started> started;

  /** The subjects that any member has on its list. */
  private final Set<String> listed = new TreeSet<>();

  /**
   * @param started all services that have run with TLS, including those whose key is refused now
   */
  RefusedKeys(PlanContext planContext, RetiredKeys retired, List<Started> started) {
    this.planContext = planContext;
    this.retired = retired;
    this.started = List.copyOf(started);
    for (Host host : EncryptedServices.hosts(planContext.inventory())) {
      for (String service : EncryptedServices.of(host)) {
        listed.addAll(listOf(host, service).orElse(Set.of()));
      }
    }
  }

  static String path(String service) {
    return "/etc/" + service + "/refused-keys.txt";
  }

  static FileLines request(String service) {
    return new FileLines(path(service), SUBJECT);
  }

  /** Returns the common name of a host's certificate. */
  static String commonName(String host, int number) {
    return number == 1 ? host : host + " key " + number;
  }

  private static String subject(String host, int number) {
    return SUBJECT + commonName(host, number) + ",OU=" + HostIdentity.HOSTS;
  }

  /** Returns the list of a service; empty if it has none, or if its host was not reached. */
  private Optional<Set<String>> listOf(Host host, String service) {
    return Optional.ofNullable(planContext.facts().get(host.name()))
        .flatMap(facts -> facts.text(request(service)))
        .map(text -> text.lines().collect(Collectors.toSet()));
  }

  /** Checks whether a service last ran with a key that is refused, as on a host that returns. */
  boolean isRefused(Started service) {
    return listed.contains(subject(service.host().name(), service.keys().number()));
  }

  /** Returns the number of the key that a host gets. It does not fall if a record was lost. */
  int presentNumber(String host) {
    int number = retired.numbers().getOrDefault(host, 1);
    for (Started each : started) {
      number = Math.max(number, each.host().name().equals(host) ? each.keys().number() : 1);
    }
    while (listed.contains(subject(host, number))) {
      number++;
    }
    return number;
  }

  /**
   * Returns all keys that can be refused. A member that was not reached may use any of its keys.
   */
  private Set<String> complete() {
    Map<String, Integer> numbers = new TreeMap<>(retired.numbers());
    EncryptedServices.hosts(planContext.inventory()).stream()
        .map(Host::name)
        .filter(host -> !planContext.facts().containsKey(host))
        .forEach(numbers::remove);
    Set<String> subjects = new TreeSet<>();
    numbers.forEach((host, present) ->
        IntStream.range(1, present).forEach(number -> subjects.add(subject(host, number))));
    started.forEach(each -> subjects.remove(subject(each.host().name(), each.keys().number())));
    subjects.addAll(listed);
    return subjects;
  }

  /**
   * Returns the list of a service. One that exists gets no key that is not refused yet: a host that
   * is being removed needs its key until it has left.
   */
  File file(Host host, String service) {
    return file(service, listOf(host, service).isEmpty() ? complete() : listed);
  }

  /**
   * Returns facts in which a host's lists have all retired keys but those in use now. A plan for
   * restarts uses them, so that no key is refused before its host has restarted.
   */
  Facts withCompleteLists(Host host, Facts facts) {
    Facts result = facts;
    for (String service : EncryptedServices.of(host)) {
      result = StartedKeys.withText(result, request(service), String.join("\n", complete()));
    }
    return result;
  }

  private static File file(String service, Set<String> subjects) {
    String text =
        "# Written by Groundwork: members refuse the certificates with these subjects.\n"
            + subjects.stream().map(subject -> subject + "\n").collect(Collectors.joining());
    return new File(path(service), text, "root", "root", "0644", false);
  }

  /** Returns the complete list for each service that reads a shorter one, by host. */
  Map<String, List<Resource>> outdatedLists() {
    Set<String> subjects = complete();
    Map<String, List<Resource>> files = new TreeMap<>();
    for (Started each : started) {
      if (each.keys().readsList()
          && !isRefused(each)
          && !listOf(each.host(), each.service()).orElse(Set.of()).containsAll(subjects)) {
        files
            .computeIfAbsent(each.host().name(), _ -> new ArrayList<>())
            .add(file(each.service(), subjects));
      }
    }
    return files;
  }
}
