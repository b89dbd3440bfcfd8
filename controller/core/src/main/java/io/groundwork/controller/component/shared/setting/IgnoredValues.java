package io.groundwork.controller.component.shared.setting;

import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Warns of properties and JVM options of a service that are valid, but do not do what they say. */
public final class IgnoredValues {
  private static final Pattern PLACEHOLDER = Pattern.compile("(?<![$%{])\\{(host|address)}");

  /** The variables of the logging configurations in Apache's tarballs. Groundwork's have none. */
  private static final Pattern LOG_VARIABLE =
      Pattern.compile(
          "-D(kafka\\.logs\\.dir|zookeeper\\.((trace)?log\\.\\w+|root\\.logger|console\\.threshold))(?==)");

  private IgnoredValues() {}

  /** Checks what all services have in common. */
  public static void check(
      SettingProblems settings,
      String service,
      Function<Host, Map<String, String>> properties,
      Function<Host, List<String>> options) {
    // The listeners of an adopted member have these placeholders.
    settings.checkProperties(
        properties,
        (host, name) ->
            name.equals("listeners") || name.equals("advertised.listeners")
                ? null
                : placeholder(properties.apply(host).getOrDefault(name, "")));
    settings.checkItems(options, (host, option) -> option(option, service), "jvm_options");
  }

  /**
   * Returns a warning if Groundwork's line has another value than the inventory's.
   *
   * @param subject what the message calls the inventory's line
   * @param generated Groundwork's value; null if it writes none
   */
  public static @Nullable Violation overridden(
      String subject, String wanted, @Nullable String generated, String hint) {
    if (generated == null || generated.equalsIgnoreCase(wanted.strip())) {
      return null;
    }
    // Longer values depend on the host, or may hold a password.
    String shown = generated.matches("[\\w.,-]+") ? generated : "its own value";
    return Violation.warning(subject + " has no effect: Groundwork sets " + shown, hint);
  }

  private static @Nullable Violation option(String option, String service) {
    Matcher variable = LOG_VARIABLE.matcher(option);
    return variable.lookingAt()
        ? Violation.warning(
            "'"
                + variable.group()
                + "' has no effect: Groundwork's logging configuration does not read it",
            "remove it; " + service + ".logging sets the directory, levels and sizes")
        : placeholder(option);
  }

  private static @Nullable Violation placeholder(String value) {
    Matcher found = PLACEHOLDER.matcher(value);
    return found.find()
        ? Violation.warning(
            found.group() + " is not filled in here",
            "write ${host:name} or ${host:address}, and the value in quotes")
        : null;
  }
}
