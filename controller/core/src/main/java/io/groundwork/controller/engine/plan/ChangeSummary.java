package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names every change of a plan in a few words, for a question. Values stay out: they may be secret.
 */
public final class ChangeSummary {
  private static final Pattern SETTING = Pattern.compile("^([A-Za-z][\\w.-]*)\\s*=");

  private ChangeSummary() {}

  /** Returns one entry for each change, with the hosts that share it. */
  public static List<String> of(ClusterPlan plan) {
    Map<String, List<String>> hostsByChange = new LinkedHashMap<>();
    for (String host : new TreeSet<>(plan.itemsByHost().keySet())) {
      for (ClusterPlan.Item item : plan.items(host)) {
        if (item.hasDrift()) {
          hostsByChange.computeIfAbsent(describe(item), text -> new ArrayList<>()).add(host);
        }
      }
    }
    return hostsByChange.entrySet().stream()
        .map(each ->
            each.getKey() + " on " + Format.shortList(each.getValue().stream().distinct().toList()))
        .toList();
  }

  private static String describe(ClusterPlan.Item item) {
    Set<String> aspects = new TreeSet<>();
    for (Difference each : item.drift().differences()) {
      if (each.couldNotBeRead()) {
        aspects.add("perhaps: the present values cannot be read");
        continue;
      }
      Set<String> settings = each.seen().isEmpty() ? Set.of() : changedSettings(each);
      aspects.addAll(settings.isEmpty() ? Set.of(each.what()) : settings);
    }
    return item.resource().id()
        + (aspects.isEmpty() ? "" : " (" + String.join(", ", aspects) + ")");
  }

  /** Returns the names in the lines NAME=VALUE that only one of the two texts has. */
  private static Set<String> changedSettings(Difference difference) {
    Set<String> before = difference.seen().lines().collect(Collectors.toSet());
    Set<String> after = difference.wanted().lines().collect(Collectors.toSet());
    return Stream.concat(before.stream(), after.stream())
        .filter(line -> before.contains(line) != after.contains(line))
        .flatMap(line -> SETTING.matcher(line).results())
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }
}
