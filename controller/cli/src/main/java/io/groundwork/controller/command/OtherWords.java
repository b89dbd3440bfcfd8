package io.groundwork.controller.command;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Leads from words that users know from other tools to the command that does it here. */
final class OtherWords {
  private static final Map<String, String> ADVICE = new HashMap<>();

  static {
    add(
        "To install or change a cluster, run 'groundwork install'.",
        List.of("apply", "create", "converge", "deploy", "provision", "run", "setup", "up"));
    add(
        "To upgrade, set the new version in the inventory. 'groundwork plan' shows what would change,"
            + " 'groundwork install' does it, one member at a time.",
        List.of("update", "upgrade"));
    add(
        "To add hosts, add them to the inventory, then run 'groundwork install'.",
        List.of("add", "expand", "grow", "join", "scale", "scale-out"));
    add(
        "'groundwork reset' removes what was installed, 'groundwork remove --host NAME' takes one"
            + " host out of its clusters. Both keep the data unless you name it.",
        List.of("clean", "delete", "destroy", "down", "drain", "purge", "scale-in", "uninstall"));
    add(
        "'groundwork check' connects to all hosts and checks whether they are suitable.",
        List.of("connect", "doctor", "ping", "preflight", "test"));
    add(
        "'groundwork status' shows how the cluster is.",
        List.of("display", "health", "info", "list", "ls", "ps", "show", "state", "top", "watch"));
    add(
        "'groundwork console' shows the clusters on a web page.",
        List.of("dashboard", "gui", "ui", "web"));
    add(
        "'groundwork plan' shows what would change.",
        List.of("diff", "dry-run", "preview", "refresh"));
    add(
        "'groundwork reboot --run COMMAND' patches and reboots one machine after the other.",
        List.of("maintenance", "patch"));
    add("'groundwork validate' checks the inventory.", List.of("lint", "syntax", "syntax-check"));
    add(
        "'groundwork history' lists past runs, 'groundwork report' describes the last one.",
        List.of("audit", "runs"));
    add(
        "'groundwork logs' shows the services' logs of all hosts.",
        List.of("journal", "log", "tail"));
    add(
        "To set up a machine again that was lost or reinstalled, run 'groundwork rebuild --host"
            + " NAME'.",
        List.of("repair", "replace"));
    add(
        "'groundwork init root@10.0.0.11-13' creates an inventory for these machines.",
        List.of("bootstrap", "generate", "inventory", "new"));
    add("'groundwork --help' lists all commands.", List.of("commands", "help", "usage"));
    add("'groundwork --version' shows the version.", List.of("version"));
  }

  private OtherWords() {}

  private static void add(String advice, List<String> words) {
    words.forEach(word -> ADVICE.put(word, advice));
  }

  /** Returns what to do instead, or null if the word is unknown. */
  static @Nullable String advice(String word) {
    return ADVICE.get(word);
  }
}
