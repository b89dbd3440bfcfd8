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

  RefusedKeys(PlanContext planContext, RetiredKeys retired, List<Started> started) {
    this.planContext = planContext;
    this.retired = retired;
    this.started = started;
    started.forEach(each -> listed.addAll(listOf(each)));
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

  private List<String> listOf(Started member) {
    Facts facts = planContext.facts(member.host());
    return facts.text(request(member.service())).orElse("").lines().toList();
  }

  /** Returns the number of the key that a host gets. The lists count, too, if a record was lost. */
  int presentNumber(String host) {
    int number = retired.numbers().getOrDefault(host, 1);
    while (listed.contains(subject(host, number))) {
      number++;
    }
    return number;
  }

  private Set<String> complete() {
    Set<String> subjects = new TreeSet<>();
    retired
        .numbers()
        .forEach((host, present) ->
            IntStream.range(1, present).forEach(number -> subjects.add(subject(host, number))));
    started.forEach(each -> subjects.remove(subject(each.host().name(), each.keys().number())));
    subjects.addAll(listed);
    return subjects;
  }

  /**
   * Returns the list of a service. One that has run gets no key that is not refused yet: a host
   * that is being removed needs its key until it has left.
   */
  File file(Host host, String service) {
    boolean isNew = !EncryptedServices.started(planContext, host).contains(service);
    return file(service, isNew ? complete() : listed);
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
      if (each.keys().readsList() && !Set.copyOf(listOf(each)).containsAll(subjects)) {
        files
            .computeIfAbsent(each.host().name(), _ -> new ArrayList<>())
            .add(file(each.service(), subjects));
      }
    }
    return files;
  }
}
