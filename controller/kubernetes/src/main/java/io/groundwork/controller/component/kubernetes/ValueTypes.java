package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.kubeadm.node.HelmScalars;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.PlainScalar;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Refuses to change the type of a release's value only by the way in which it is written: the
 * release has the text "1.10", and helm reads 1.10 without quotes as the number 1.1.
 *
 * @param release its name for messages
 * @param accepted the paths whose type may change; null if the release has no such setting, and
 *     only numbers that lose their spelling are refused
 */
public record ValueTypes(
    Inventory inventory, String release, ChartValues values, @Nullable List<String> accepted) {

  /** Compares the values with those of helm's record. */
  public void check(JsonNode installed, Findings findings) {
    Map<String, JsonNode> present = ChartValues.leaves(installed);
    values
        .leaves()
        .forEach((path, wanted) -> {
          JsonNode former = present.get(path);
          if (accepted != null && accepted.contains(path)) {
            return;
          }
          if (former != null && changesType(former, wanted)) {
            findings.add(refusal(path, former, wanted));
          } else if (wanted instanceof HelmScalars.Empty && (former == null || !former.isNull())) {
            findings.add(
                Finding.error(
                    null,
                    WorkloadChecklist.VALUE_TYPE,
                    "%s of the %s has no value, and would become null".formatted(path, release),
                    "helm then deletes the chart's default",
                    "Delete the key to get the default, or write null."));
          }
        });
  }

  private boolean changesType(JsonNode former, JsonNode wanted) {
    if (former.isBoolean() && wanted.isString()) {
      // A word such as tRUE is a boolean only in one of YAML's three spellings.
      String word = wanted.asString();
      return !YamlText.isKeyword(word) && former.equals(typed(word.toLowerCase(Locale.ROOT)));
    }
    if (!former.isString() || !(wanted.isNumber() || wanted.isBoolean())) {
      return false;
    }
    // A fraction of a file does not show its spelling.
    boolean isSameSpelling =
        wanted.isDouble() || new PlainScalar(former.asString()).isUnambiguous();
    return wanted instanceof HelmScalars.Spelled
        || (accepted != null
            && isSameSpelling
            && ChartValues.isSame(typed(former.asString()), wanted));
  }

  private static JsonNode typed(String text) {
    return HelmScalars.typed(new PlainScalar(text));
  }

  private Finding refusal(String path, JsonNode former, JsonNode wanted) {
    boolean isSecret =
        values.isSecret(path)
            || !InventorySecrets.in(former.asString() + " " + wanted.asString(), inventory)
                .isEmpty();
    String seen =
        isSecret
            ? "is a %s, and would become a %s".formatted(type(former), type(wanted))
            : "is the %s %s, and would become the %s %s"
                .formatted(type(former), former, type(wanted), shown(wanted));
    String keep = wanted.isString() ? "Write " + former : "Put it in quotes";
    String change = "add '%s' to the chart's accept".formatted(path);
    if (wanted instanceof HelmScalars.Spelled number && !isSecret) {
      keep = "Write " + YamlText.quoted(number.spelling());
      change = "write " + shown(wanted);
    } else if (accepted == null) {
      change =
          wanted.isString()
              ? "write the word in lower case, and in quotes"
              : "write it without needless digits";
    }
    return Finding.error(
        null,
        WorkloadChecklist.VALUE_TYPE,
        "%s of the %s %s".formatted(path, release, seen),
        "helm reads it so in a values file, and the chart may then render other objects",
        "%s for a %s. For a %s, %s.".formatted(keep, type(former), type(wanted), change));
  }

  private static String type(JsonNode value) {
    return value.isString() ? "text" : value.isBoolean() ? "boolean" : "number";
  }

  private static String shown(JsonNode value) {
    return value.isDouble() && Double.isFinite(value.doubleValue())
        ? BigDecimal.valueOf(value.doubleValue()).stripTrailingZeros().toPlainString()
        : value.toString();
  }
}
