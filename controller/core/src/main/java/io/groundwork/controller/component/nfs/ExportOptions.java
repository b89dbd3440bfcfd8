package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.bind.DidYouMean;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates the options of an export. The names are those of exports(5) in nfs-utils 2.6, the
 * version of Debian 12 and CentOS family 9; an older server reports options that it does not know.
 */
final class ExportOptions {
  /** Groups of which only one option may be given. */
  private static final List<List<String>> FAMILIES =
      List.of(
          List.of("rw", "ro"),
          List.of("sync", "async"),
          List.of("root_squash", "no_root_squash"),
          List.of("all_squash", "no_all_squash"),
          List.of("subtree_check", "no_subtree_check"),
          List.of("secure", "insecure"),
          List.of("wdelay", "no_wdelay"),
          List.of("hide", "nohide"),
          List.of("crossmnt", "nocrossmnt"),
          List.of("secure_locks", "insecure_locks", "auth_nlm", "no_auth_nlm"),
          List.of("acl", "no_acl"),
          List.of("pnfs", "no_pnfs"),
          List.of("security_label"),
          List.of("nordirplus"),
          List.of("mountpoint", "mp"));

  /** Options with a value, and its pattern. */
  private static final Map<String, Pattern> VALUED =
      Map.of(
          "anonuid", Pattern.compile("-?\\d{1,10}"),
          "anongid", Pattern.compile("-?\\d{1,10}"),
          "fsid", Pattern.compile("root|\\d{1,10}|0x\\p{XDigit}{1,8}|[0-9a-fA-F:.-]{32,47}"),
          "sec", Pattern.compile("(sys|krb5|krb5i|krb5p|none)(:(sys|krb5|krb5i|krb5p|none))*"),
          "mountpoint", Pattern.compile("/[^\\s,()\"]*"),
          "mp", Pattern.compile("/[^\\s,()\"]*"),
          "refer", Pattern.compile("[^\\s,()\"]+"),
          "replicas", Pattern.compile("[^\\s,()\"]+"),
          "reexport", Pattern.compile("auto-fsidnum|predefined-fsidnum"),
          "xprtsec", Pattern.compile("(none|tls|mtls)(:(none|tls|mtls))*"));

  private ExportOptions() {}

  /** Returns what is wrong with the options of one client, or null. */
  static @Nullable Violation wrong(List<String> options) {
    return byFlavor(options).stream()
        .map(ExportOptions::wrongForFlavor)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Splits options before each sec=, after which access and squashing can be set anew. */
  private static List<List<String>> byFlavor(List<String> options) {
    List<List<String>> parts = new ArrayList<>();
    for (String option : options) {
      if (parts.isEmpty() || option.startsWith("sec=")) {
        parts.add(new ArrayList<>());
      }
      parts.get(parts.size() - 1).add(option);
    }
    return parts;
  }

  /**
   * Returns the options in force for a mount without Kerberos or TLS; none if the server refuses
   * such a mount, or refers it to another server.
   */
  static List<String> ofPlainMount(List<String> options) {
    if (options.stream().anyMatch(option -> option.matches("refer=.*|xprtsec=(?!.*none).*"))) {
      return List.of();
    }
    List<String> inForce = new ArrayList<>();
    for (List<String> part : byFlavor(options)) {
      FAMILIES.stream()
          .filter(family -> !Collections.disjoint(family, part))
          .forEach(inForce::removeAll);
      inForce.addAll(part);
      if (part.get(0).matches("sec=.*sys.*")) {
        options.stream().filter(option -> option.startsWith("anon")).forEach(inForce::add);
        return inForce;
      }
    }
    return options.stream().anyMatch(option -> option.startsWith("sec=")) ? List.of() : options;
  }

  private static @Nullable Violation wrongForFlavor(List<String> options) {
    Set<String> seen = new HashSet<>();
    for (String option : options) {
      Violation violation = wrong(option);
      if (violation != null) {
        return violation;
      }
      if (!seen.add(name(option))) {
        return new Violation("duplicate option " + name(option), "list it once");
      }
    }
    return contradiction(options);
  }

  private static @Nullable Violation wrong(String option) {
    Pattern value = VALUED.get(name(option));
    if (option.contains("=")) {
      if (value == null) {
        return unknown(option);
      }
      String given = option.substring(option.indexOf('=') + 1);
      return value.matcher(given).matches()
          ? null
          : new Violation("option " + option + " has an invalid value", "see exports(5)");
    }
    if (FAMILIES.stream().anyMatch(f -> f.contains(option))) {
      return null;
    }
    return value == null
        ? unknown(option)
        : new Violation(option + " needs a value", option + "=…");
  }

  private static Violation unknown(String option) {
    List<String> known = new ArrayList<>(VALUED.keySet());
    FAMILIES.forEach(known::addAll);
    known.sort(null);
    return new Violation(
        "unknown export option '" + option + "'", DidYouMean.hint(name(option), known));
  }

  private static @Nullable Violation contradiction(List<String> options) {
    Map<List<String>, String> chosen = new HashMap<>();
    for (String option : options) {
      for (List<String> family : FAMILIES) {
        String other = family.contains(option) ? chosen.putIfAbsent(family, option) : null;
        if (other != null) {
          return new Violation(
              other + " and " + option + " contradict each other", "use only one of them");
        }
      }
    }
    return null;
  }

  private static String name(String option) {
    int equals = option.indexOf('=');
    return equals < 0 ? option : option.substring(0, equals);
  }
}
