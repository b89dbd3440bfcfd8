package io.groundwork.controller.component.metrics;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.ResultCache;
import java.util.List;
import java.util.function.Function;

/**
 * The content of the file {@code metrics.rules}, which is added to the JMX agent's configuration.
 *
 * @param objectNames the MBeans to read, in YAML
 * @param rules each a map in YAML, on one line
 * @param problems of the file; with an error, it adds nothing
 */
public record OwnRules(
    List<String> objectNames, List<String> rules, boolean lowercaseLabels, List<Problem> problems) {
  private static final Function<Inventory, ResultCache> FILES = OwnRules::newCache;

  private static ResultCache newCache(Inventory inventory) {
    return new ResultCache();
  }

  static OwnRules none(List<Problem> problems) {
    return new OwnRules(List.of(), List.of(), false, problems);
  }

  /** Returns the rules of a host. A file is read once, so that what was validated is installed. */
  static OwnRules of(Inventory inventory, Host host) {
    return MetricsSettings.of(host)
        .rulesFile(inventory)
        .map(file -> inventory.once(FILES).once(file, () -> new OwnRulesReader(file).read()))
        .orElse(none(List.of()));
  }
}
