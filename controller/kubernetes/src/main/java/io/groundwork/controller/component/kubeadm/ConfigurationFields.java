package io.groundwork.controller.component.kubeadm;

import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.bind.DidYouMean;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Validates the fields of the kubelet and kube-proxy, which ignore those that they do not know. */
final class ConfigurationFields {
  private static final JsonNode KNOWN =
      YamlValues.parse(Templates.verbatim(ConfigurationFields.class, "configuration-fields.yaml"));

  private ConfigurationFields() {}

  /**
   * @param setting kubelet or proxy
   */
  static Stream<Violation> check(String setting, Map<String, Object> values) {
    return value(setting, YamlValues.of(values), KNOWN.path(setting));
  }

  private static Stream<Violation> value(String path, JsonNode value, JsonNode known) {
    if (value.isObject() && known.isObject()) {
      return value
          .propertyStream()
          .flatMap(field ->
              known.has(field.getKey())
                  ? value(path + "." + field.getKey(), field.getValue(), known.path(field.getKey()))
                  : Stream.of(unknown(path, field.getKey(), known)));
    }
    List<String> choices = known.valueStream().map(each -> each.asString("")).toList();
    if (value.isNull()) {
      return Stream.empty();
    } else if (known.isObject()) {
      return Stream.of(new Violation(path + " is not a map", "write {NAME: VALUE}"));
    } else if (known.isArray()
        && !choices.contains(value.asString(""))
        && !value.toString().equals("\"\"")) {
      return Stream.of(
          new Violation(
              path + " cannot be " + value, DidYouMean.hint(value.asString(""), choices)));
    } else if (known.asString("").equals("boolean") && !value.isBoolean()) {
      return Stream.of(
          new Violation(path + " cannot be " + value, "expected true or false, without quotes"));
    } else if (known.asString("").equals("integer") && !value.asString("").matches("-?\\d+")) {
      return Stream.of(new Violation(path + " cannot be " + value, "expected a whole number"));
    }
    return Stream.empty();
  }

  /** Only another case is certainly wrong: other versions of Kubernetes have other fields. */
  private static Violation unknown(String path, String name, JsonNode known) {
    String meant = DidYouMean.suggest(name, known.propertyStream().map(Map.Entry::getKey).toList());
    return name.equalsIgnoreCase(meant)
        ? new Violation(path + " has no field " + name + ", so Kubernetes would ignore it", meant)
        : Violation.warning(
            path + " has no field " + name + " in Kubernetes 1.37",
            meant != null ? meant : "remove it, unless your version has it");
  }
}
