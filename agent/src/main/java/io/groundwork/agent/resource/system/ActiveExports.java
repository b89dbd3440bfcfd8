package io.groundwork.agent.resource.system;

import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.ExportsText.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares what an NFS server exports now with what it should export. Its table has real paths,
 * canonical names, and the defaults of all options.
 */
public record ActiveExports(List<Entry> entries, ClientAddresses addresses) {
  /** The server's table. */
  public static final String PATH = "/var/lib/nfs/etab";

  private static final Map<String, String> DEFAULTS = defaults();

  /** Options that are off by default. */
  private static final Set<String> FLAGS =
      Set.of(
          "no_wdelay",
          "nohide",
          "crossmnt",
          "subtree_check",
          "insecure_locks",
          "no_acl",
          "nordirplus",
          "pnfs",
          "security_label");

  /** The options that decide about access, by group, each with its default. */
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
      // exportfs prints ids as signed numbers of 32 bits.
      String[] id = option.split("=", 2);
      effective.replace(
          family(option),
          option.matches("anon[ug]id=-?\\d{1,10}")
              ? id[0] + "=" + (int) Long.parseLong(id[1])
              : option);
    }
    return String.join(",", effective.values());
  }

  private static String otherOptions(List<String> options) {
    Set<String> words = new TreeSet<>();
    for (String option : options) {
      String flag = option.replace("no_auth_nlm", "insecure_locks");
      if (FLAGS.contains(flag)) {
        words.add(flag);
      } else if (option.startsWith("sec=")) {
        Stream.of(option.substring("sec=".length()).split(":", -1))
            .forEach(flavor -> words.add("sec=" + flavor));
      }
    }
    if (words.stream().noneMatch(word -> word.startsWith("sec="))) {
      words.add("sec=sys");
    }
    return String.join(",", words);
  }

  /**
   * Returns the exports that are missing or have other options, and the further clients of their
   * directories.
   *
   * @param wanted with real paths
   */
  public Drift drift(List<Entry> wanted) {
    Drift.Collector drift = new Drift.Collector();
    for (Entry export : wanted) {
      List<String> active = find(export).map(Entry::options).orElse(null);
      String seen = active == null ? "" : text(active);
      if (active != null && seen.equals(text(export.options()))) {
        drift.compare(aspect(export), otherOptions(active), otherOptions(export.options()));
      } else {
        drift.compare(aspect(export), seen, text(export.options()));
      }
    }
    unwanted(wanted).forEach(each -> drift.compare(aspect(each), text(each.options()), ""));
    return drift.drift();
  }

  private static String aspect(Entry export) {
    return "export " + export.path() + " to " + export.client();
  }

  /** Returns the entries that export one of these directories to another client. */
  public List<Entry> unwanted(List<Entry> wanted) {
    List<Entry> others = new ArrayList<>();
    wanted.stream().map(Entry::path).distinct().forEach(path -> others.addAll(of(path)));
    wanted.forEach(export -> find(export).ifPresent(others::remove));
    return others;
  }

  public List<Entry> of(String realPath) {
    return entries.stream().filter(each -> each.path().equals(realPath)).toList();
  }

  /** Returns the entry of a path and a client. Only another spelling needs the name service. */
  public Optional<Entry> find(Entry export) {
    List<Entry> all = of(export.path());
    return all.stream()
        .filter(each -> each.client().equalsIgnoreCase(export.client()))
        .findFirst()
        .or(() ->
            all.stream()
                .filter(each -> addresses.isSame(export.client(), each.client()))
                .findFirst());
  }
}
