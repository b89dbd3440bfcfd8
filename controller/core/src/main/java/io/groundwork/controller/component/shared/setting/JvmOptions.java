package io.groundwork.controller.component.shared.setting;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the setting {@code jvm_options} of a service, and adds it to the command line. */
public final class JvmOptions {
  /** Selects a garbage collector. The JVM does not start if two are selected. */
  private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC");

  /** Options that Groundwork sets, or that would start something else than the service. */
  private static final Pattern MANAGED =
      Pattern.compile(
          "-(cp|classpath|-class-path.*|jar|version|-version|m|-module|Djava\\.io\\.tmpdir=.*"
              + "|Dlog4j2?\\.configuration(File)?=.*|Dlogback\\.configurationFile=.*"
              + "|Dgroundwork\\..*)");

  private static final Pattern HEAP =
      Pattern.compile("-Xm[sx].*|-XX:(Max|Initial)(HeapSize|RAMPercentage)=.*");

  /** Options whose value may be the next argument. */
  private static final Pattern TAKES_ARGUMENT =
      Pattern.compile("--(add-(opens|exports|reads|modules)|patch-module|enable-native-access)");

  /** Options whose value Java refuses if anything follows it. */
  private static final Pattern ONE_WORD =
      Pattern.compile(
          "-XX:[+-]\\w+|-XX:\\w+=\\d[\\w.]*|-X(ss|mn)\\w+|-[a-z]+|-verbose:\\w+"
              + "|-Dcom\\.sun\\.management\\.jmxremote\\.(rmi\\.)?port=\\d+");

  private static final Pattern SECOND_OPTION =
      Pattern.compile("\\s-(D[\\w.-]+=|D\\w+\\.|X[X:a-z]|-add-|javaagent:|agentlib:|verbose:)");

  private static final String ONE_EACH = "write each option as an item: [-Xss1m, -Da=b]";

  private JvmOptions() {}

  /** Returns the problem with the first option that cannot be used, else a warning, or null. */
  public static @Nullable Violation check(List<String> options, Inventory inventory) {
    Violation warning = null;
    for (int i = 0; i < options.size(); i++) {
      String option = options.get(i);
      boolean hasArgument = i + 1 < options.size() && !options.get(i + 1).startsWith("-");
      if (TAKES_ARGUMENT.matcher(option).matches() && hasArgument) {
        option += "=" + options.get(++i);
      }
      Violation violation = problem(option, inventory);
      if (violation != null && !violation.isWarning()) {
        return violation;
      }
      warning = warning == null ? violation : warning;
    }
    return warning;
  }

  /** Checks whether the name of an option says that its value is a secret, and not a file. */
  public static boolean isSecret(String option) {
    String name = option.replaceFirst("(?s)=.*", "");
    return SecretWords.isNameOfSecret(name) && !name.endsWith(".password.file");
  }

  private static @Nullable Violation problem(String option, Inventory inventory) {
    String name = option.replaceFirst("(?s)=.*", "");
    if (!InventorySecrets.in(option, inventory).isEmpty() || isSecret(option)) {
      return new Violation(
          "a JVM option contains a secret, which every user of the machine could read",
          "put the secret into a file that only the service can read");
    }
    if (name.matches("(export )?[A-Z_]+") && !name.equals(option)) {
      return new Violation("'" + name + "=…' is a line of a shell, not a JVM option", ONE_EACH);
    }
    if (!option.matches("-\\P{Cntrl}+")) {
      return new Violation("'" + SecretWords.mask(option) + "' is not a JVM option", ONE_EACH);
    }
    String first = option.split(" ", 2)[0];
    if (HEAP.matcher(first).matches()) {
      return new Violation("'" + first + "' sets the heap", "set heap instead");
    }
    if (TAKES_ARGUMENT.matcher(first).matches()) {
      return new Violation(
          "Java does not start with '"
              + first
              + "' "
              + (first.equals(option) ? "alone" : "and a space"),
          "write " + first + "=VALUE");
    }
    String instead = first.startsWith("-Dlog") ? "; logging sets levels, sizes and directory" : "";
    return MANAGED.matcher(first).matches()
        ? new Violation("'" + first + "' is not supported", "Groundwork sets it" + instead)
        : pasted(option, first, name);
  }

  /** Finds pieces of a shell line. Only the first name is quoted: the rest may have a password. */
  private static @Nullable Violation pasted(String option, String first, String name) {
    if (!first.equals(option) && ONE_WORD.matcher(first).matches()) {
      return new Violation(
          "Java does not start if more follows '" + first + "' in the same item", ONE_EACH);
    }
    if (SECOND_OPTION.matcher(option).find() && !name.startsWith("-XX:On")) {
      return Violation.warning(
          "the item with '"
              + name
              + "' has a second option, which Java takes for a part of the first",
          ONE_EACH);
    }
    return option.endsWith(" \\") || option.matches("[^=]+=([\"']).*\\1")
        ? Violation.warning(
            "the value of '" + name + "' keeps its quotes or backslash, because no shell reads it",
            "remove them; a space needs no quotes within an item")
        : null;
  }

  /** Returns the texts of a service's settings that may name files which it reads. */
  public static List<String> withValuesOf(Map<String, String> properties, List<String> options) {
    return Stream.concat(properties.values().stream(), options.stream()).toList();
  }

  /**
   * Returns the options of a service, with the user's after the defaults, so that they win. A
   * default garbage collector is omitted if the user selects one.
   */
  public static List<String> merge(List<String> defaults, List<String> options) {
    boolean selectsCollector = options.stream().anyMatch(o -> COLLECTOR.matcher(o).matches());
    List<String> merged = new ArrayList<>(defaults);
    merged.removeIf(option -> selectsCollector && COLLECTOR.matcher(option).matches());
    options.forEach(option -> merged.add(ServiceUnit.quoted(option)));
    return merged;
  }
}
