package io.groundwork.agent.node;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what filters incoming packets: firewalld if it runs, otherwise the tables of the
 * kernel. Only reads. iptables runs only if its filter table exists, since it would create the
 * table.
 */
final class FirewallDetector {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Exit code of firewall-cmd if firewalld is not running. */
  private static final int NOT_RUNNING = 252;

  private static final List<String> PLACES = List.of("usr/sbin/", "sbin/", "usr/bin/", "bin/");

  private final Path root;
  private final CommandRunner commands;

  FirewallDetector(Path root, CommandRunner commands) {
    this.root = root;
    this.commands = commands;
  }

  FirewallState state() throws IOException {
    if (has("firewall-cmd")) {
      CommandResult zones = commands.run(LIMIT, List.of("firewall-cmd", "--list-all-zones"));
      if (zones.exitCode() != NOT_RUNNING) {
        return firewalld(requireSuccess(zones));
      }
    }
    if (has("nft")) {
      CommandResult rules = commands.run(LIMIT, List.of("nft", "list", "ruleset"));
      if (rules.ok() && !rules.output().isBlank()) {
        return foreign(kind(rules, "nftables"), PacketRules.nftables(rules.output()));
      }
    }
    Path tables = root.resolve("proc/net/ip_tables_names");
    if (has("iptables") && Files.exists(tables) && Files.readString(tables).contains("filter")) {
      CommandResult rules = commands.run(LIMIT, List.of("iptables", "-S", "INPUT"));
      if (rules.ok()) {
        return foreign(kind(rules, "iptables"), PacketRules.iptables(rules.output()));
      }
    }
    return FirewallState.NONE;
  }

  /** Returns the active rich rules of a policy; null before version 1.0 of firewalld. */
  @Nullable List<String> policy(String name) throws IOException {
    String version = commands.run(LIMIT, List.of("firewall-cmd", "--version")).output();
    if (version.lines().anyMatch(line -> line.startsWith("0."))) {
      return null;
    }
    // It fails for a policy that is not loaded. Any other failure shows again at the reload.
    return commands
        .run(LIMIT, List.of("firewall-cmd", "--policy=" + name, "--list-rich-rules"))
        .output()
        .lines()
        .filter(line -> line.startsWith("rule "))
        .toList();
  }

  private FirewallState firewalld(String zones) throws IOException {
    String defaultZone = defaultZone();
    Map<String, FirewallZone> activeZones = FirewallZone.parse(zones);
    Map<String, FirewallZone> permanentZones =
        FirewallZone.parse(
            requireSuccess(
                commands.run(LIMIT, List.of("firewall-cmd", "--permanent", "--list-all-zones"))));
    Map<String, List<String>> activeRules = new TreeMap<>();
    Map<String, List<String>> permanentRules = new TreeMap<>();
    activeZones.forEach((name, zone) -> {
      if ((zone.inUse() || name.equals(defaultZone)) && !zone.open()) {
        activeRules.put(name, zone.rules());
        permanentRules.put(name, permanentZones.getOrDefault(name, FirewallZone.EMPTY).rules());
      }
    });
    permanentZones.forEach((name, zone) -> {
      if (zone.inUse() && !zone.open()) {
        permanentRules.put(name, zone.rules());
      }
    });
    return new FirewallState(FirewallState.FIREWALLD, "", activeRules, permanentRules);
  }

  /**
   * Returns the default zone, which applies to interfaces without a zone. The default of firewalld
   * is public.
   */
  private String defaultZone() throws IOException {
    Path conf = root.resolve("etc/firewalld/firewalld.conf");
    String line = "DefaultZone=";
    return !Files.exists(conf)
        ? "public"
        : TextLines.value(Files.readString(conf), line).orElse("public");
  }

  private static String requireSuccess(CommandResult commandResult) throws IOException {
    return commandResult.orThrow("firewall-cmd --list-all-zones failed");
  }

  /** ufw writes its rules with one of the other tools. Its chains stay after it is disabled. */
  private String kind(CommandResult rules, String tool) throws IOException {
    Path settings = root.resolve("etc/ufw/ufw.conf");
    return rules.output().contains("ufw-before-input")
            && Files.exists(settings)
            && Files.readString(settings).contains("ENABLED=yes")
        ? "ufw"
        : tool;
  }

  private static FirewallState foreign(String kind, String blocks) {
    return new FirewallState(kind, blocks, Map.of(), Map.of());
  }

  private boolean has(String program) {
    return PLACES.stream().anyMatch(place -> Files.exists(root.resolve(place + program)));
  }

  /**
   * A zone of firewalld, as printed by {@code firewall-cmd --list-all-zones}.
   *
   * @param inUse whether an interface or a source belongs to it
   * @param open whether it allows everything
   * @param rules its rich rules, as printed
   */
  record FirewallZone(boolean inUse, boolean open, List<String> rules) {
    static final FirewallZone EMPTY = new FirewallZone(false, false, List.of());

    /** Parses all zones by name. A name begins in the first column, a rich rule after a tab. */
    static Map<String, FirewallZone> parse(String text) {
      Map<String, FirewallZone> zones = new TreeMap<>();
      String name = "";
      for (String line : text.split("\n", -1)) {
        if (!line.isBlank() && !Character.isWhitespace(line.charAt(0))) {
          name = line.split(" ", 2)[0];
          boolean active = line.contains("active");
          zones.put(name, new FirewallZone(active, false, List.of()));
        } else if (line.startsWith("\trule ") || line.strip().startsWith("rule ")) {
          FirewallZone zone = zones.getOrDefault(name, EMPTY);
          List<String> rules = new ArrayList<>(zone.rules());
          rules.add(line.strip());
          zones.put(name, new FirewallZone(zone.inUse(), zone.open(), List.copyOf(rules)));
        } else if (line.strip().matches("(interfaces|sources): +\\S.*")) {
          FirewallZone zone = zones.getOrDefault(name, EMPTY);
          zones.put(name, new FirewallZone(true, zone.open(), zone.rules()));
        } else if (line.strip().equals("target: ACCEPT")) {
          FirewallZone zone = zones.getOrDefault(name, EMPTY);
          zones.put(name, new FirewallZone(zone.inUse(), true, zone.rules()));
        }
      }
      return zones;
    }
  }

  /**
   * Finds packet filter rules that block all other incoming packets: a chain at the input hook with
   * the policy drop, or a rule that drops or rejects without a condition. Rules with conditions,
   * such as those of Kubernetes and Docker, block only some packets and are ignored.
   */
  static final class PacketRules {
    private static final Pattern COUNTER = Pattern.compile("counter packets \\d+ bytes \\d+ ?");
    private static final Pattern COMMENT = Pattern.compile("comment \"[^\"]*\" ?");

    private PacketRules() {}

    /** Returns the place in the output of {@code nft list ruleset}; empty if there is none. */
    static String nftables(String ruleset) {
      String table = "";
      String chain = "";
      boolean input = false;
      for (String raw : ruleset.split("\n", -1)) {
        String line = raw.strip();
        if (line.startsWith("table ")) {
          table = line.substring("table ".length()).replace(" {", "");
        } else if (line.startsWith("chain ")) {
          chain = line.substring("chain ".length()).replace(" {", "");
          input = false;
        } else if (line.startsWith("type ") && line.contains(" hook input ")) {
          input = true;
          if (line.contains("policy drop")) {
            return "policy drop in " + table + " " + chain;
          }
        } else if (input && blocksEverything(line)) {
          return "'" + line + "' in " + table + " " + chain;
        }
      }
      return "";
    }

    private static boolean blocksEverything(String rule) {
      String bare = COMMENT.matcher(COUNTER.matcher(rule).replaceAll("")).replaceAll("").strip();
      return bare.equals("drop") || bare.equals("reject") || bare.startsWith("reject with ");
    }

    /** Returns the place in the output of {@code iptables -S INPUT}; empty if there is none. */
    static String iptables(String rules) {
      for (String line : rules.split("\n", -1)) {
        if (line.strip().equals("-P INPUT DROP")
            || line.startsWith("-A INPUT -j DROP")
            || line.startsWith("-A INPUT -j REJECT")) {
          return "'" + line.strip() + "'";
        }
      }
      return "";
    }
  }
}
