package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Terminal.Style;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits an inventory at random, and looks for each difference in the overview of the plan. */
class SignedPlanTest {
  private static final Pattern COUNT = Pattern.compile("Abridged or left out: (\\d+) ");
  private static final List<String> PROPERTIES =
      List.of("num.io.threads", "num.network.threads", "background.threads", "queued.max.requests");

  @TempDir private Path folder;

  @Test
  void everyDifferenceIsShownOrCountedAndThoseOfAccessAreShown() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .set(
                "/components/security",
                "{encryption: required, authority: %s/ca}".formatted(folder));
    cluster.set("/components/baseline/firewall", "open");
    var _ = cluster.preflight("security");
    Random random = new Random(7);
    Map<String, Resource> before = resources(cluster);
    Set<String> accesses = new HashSet<>();
    for (int round = 0; round < 15; round++) {
      IntStream.range(0, 1 + random.nextInt(6)).forEach(_ -> edit(cluster, random));
      Map<String, Resource> after = resources(cluster);
      List<Event.ResourceDone> plan = plan(before, after);
      String text = PlannedSettings.text(plan, new Style(false, false));

      long hidden = 0;
      for (Event.ResourceDone event : plan) {
        for (Difference difference : event.drift()) {
          boolean isShown = words(difference).allMatch(text::contains);
          assertThat(isShown || !event.changesAccess()).as("%s in%n%s", difference, text).isTrue();
          hidden += isShown ? 0 : 1;
          if (event.changesAccess()) {
            accesses.add(difference.what());
          }
        }
      }
      assertThat(
              COUNT.matcher(text).results().mapToLong(each -> Long.parseLong(each.group(1))).sum())
          .as(text)
          .isGreaterThanOrEqualTo(hidden);
      before = after;
    }
    assertThat(accesses).hasSizeGreaterThan(20).anyMatch(each -> each.endsWith(".0.0/16"));
  }

  private static void edit(PlanContextBuilder cluster, Random random) {
    String user = "/components/security/users/user" + random.nextInt(4);
    int number = 2 + random.nextInt(9);
    switch (random.nextInt(6)) {
      case 0 -> cluster.set(user, "{administrator: true}");
      case 1 ->
          cluster.set(
              user,
              "{topics: {topic%d: [read, write, delete]}, groups: [group%1$d]}".formatted(number));
      case 2 ->
          cluster.set(user, "{login: certificate, topics: {topic%d: [read]}}".formatted(number));
      case 3 -> cluster.set("/components/kafka/heap", number + "g");
      case 4 -> cluster.set("/components/baseline/clients", "[10.%d.0.0/16]".formatted(number));
      default ->
          cluster.set(
              "/components/kafka/properties/" + PROPERTIES.get(number % PROPERTIES.size()),
              String.valueOf(number));
    }
  }

  private static Map<String, Resource> resources(PlanContextBuilder cluster) {
    return cluster.hosts().stream()
        .flatMap(host ->
            Stream.of("baseline", "kafka").flatMap(name -> cluster.resources(name, host).stream()))
        .collect(Collectors.toMap(Resource::id, each -> each, (first, _) -> first, TreeMap::new));
  }

  private static List<Event.ResourceDone> plan(
      Map<String, Resource> before, Map<String, Resource> after) {
    List<Event.ResourceDone> plan = new ArrayList<>();
    after.forEach((id, wanted) -> {
      Map<String, String> seen = before.containsKey(id) ? state(before.get(id)) : Map.of();
      Drift.Collector drift = new Drift.Collector();
      state(wanted)
          .forEach((what, value) -> drift.compare(what, seen.getOrDefault(what, ""), value));
      seen.keySet().stream()
          .filter(what -> !state(wanted).containsKey(what))
          .forEach(what -> drift.add(Difference.removal(what, seen.get(what))));
      plan.add(
          new Event.ResourceDone(
              "node1",
              "kafka",
              "",
              id,
              Event.Outcome.WOULD_CHANGE,
              drift.drift().differences(),
              0,
              null,
              null,
              wanted.changesAccess()));
    });
    return plan;
  }

  /** Returns what a node would report of a resource that it has. */
  private static Map<String, String> state(Resource resource) {
    return switch (resource) {
      case File file -> Map.of("content", file.content());
      case Firewall firewall ->
          firewall.openings().stream().collect(Collectors.toMap(each -> each, _ -> "open"));
      case KafkaAccounts accounts ->
          Stream.concat(
                  accounts.rights().stream(),
                  accounts.passwords().keySet().stream().map(accounts::aspectOf))
              .distinct()
              .collect(Collectors.toMap(each -> each, _ -> KafkaAccounts.GRANTED));
      default -> Map.of();
    };
  }

  /** Returns what a reader must find: the words that only one side has, or the aspect. */
  private static Stream<String> words(Difference difference) {
    List<String> seen = List.of(difference.seen().split("\\s+", -1));
    List<String> wanted = List.of(difference.wanted().split("\\s+", -1));
    return difference.what().equals("content")
        ? Stream.concat(seen.stream(), wanted.stream())
            .filter(word -> seen.contains(word) != wanted.contains(word))
        : Stream.of(difference.what());
  }
}
