package io.groundwork.agent.resource;

import io.groundwork.agent.resource.Exports.Export;
import io.groundwork.agent.resource.system.ExportsText.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares what an NFS server exports now with what it should export. /var/lib/nfs/etab lists every
 * option. Only those that decide about access are compared, with the defaults of exports(5) if the
 * inventory sets none.
 */
final class ActiveExports {
  private static final Map<String, String> DEFAULTS = defaults();

  private ActiveExports() {}

  /** The compared options by group, each with its default. */
  private static Map<String, String> defaults() {
    Map<String, String> defaults = new LinkedHashMap<>();
    defaults.put("access", "ro");
    defaults.put("commit", "sync");
    defaults.put("root", "root_squash");
    defaults.put("all", "no_all_squash");
    defaults.put("port", "secure");
    defaults.put("anonuid", "anonuid=65534");
    defaults.put("anongid", "anongid=65534");
    return defaults;
  }

  private static String family(String option) {
    return switch (option) {
      case "ro", "rw" -> "access";
      case "sync", "async" -> "commit";
      case "root_squash", "no_root_squash" -> "root";
      case "all_squash", "no_all_squash" -> "all";
      case "secure", "insecure" -> "port";
      default ->
          option.startsWith("anonuid=")
              ? "anonuid"
              : option.startsWith("anongid=") ? "anongid" : "";
    };
  }

  private static String text(List<String> options) {
    Map<String, String> effective = new LinkedHashMap<>(DEFAULTS);
    for (String option : options) {
      effective.replace(family(option), option);
    }
    List<String> words = new ArrayList<>(effective.values());
    return String.join(",", words);
  }

  /** Returns the wanted options. The text equals that of {@link #seen} if the export is right. */
  static String wanted(Export export) {
    return text(export.options());
  }

  /** Returns the active options; empty if the directory is not exported to the client. */
  static String seen(Export export, List<Entry> live) {
    List<Entry> fitting =
        live.stream()
            .filter(e -> e.path().equals(export.path()))
            .filter(e -> isSame(export.client(), e.client()))
            .toList();
    return fitting.isEmpty() ? "" : text(fitting.get(0).options());
  }

  /**
   * Compares clients. The server lists host names as the name service completes them: node1.lab for
   * node1.
   */
  private static boolean isSame(String wanted, String live) {
    return live.equalsIgnoreCase(wanted)
        || live.regionMatches(true, 0, wanted + ".", 0, wanted.length() + 1)
        || (wanted.equals("*") && live.isEmpty());
  }
}
