package io.groundwork.controller.explorer;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What can be seen of a cluster without Groundwork, as lines of the form {@code SUBJECT = VALUE}. A
 * subject begins with a host, or with {@code kafka}.
 */
record ClusterState(Set<String> lines) {
  private static final Pattern PROCESS = Pattern.compile("(\\S+) process (\\S+) = .+");

  /**
   * What differs between any two installs, or keeps its first value by docs/reference/settings.md.
   */
  private static final Pattern OWN_HISTORY =
      Pattern.compile(
          String.join(
              "|",
              "^\\S+ (process|key|record) ",
              "groundwork-record",
              "password|/plain.properties = fingerprint=",
              "groundwork.(generation|renewal)| = # secrets=",
              // One generation of keys, and the digest that covers it. Two are an unfinished
              // lock-out.
              "GROUNDWORK_KEYS=[0-9.]+ |GROUNDWORK_UNIT=",
              // A cluster of an earlier release gets these with its first lock-out.
              "/refused-keys[^ ]* |refused.keys=|login.Member|algorithm=Groundwork",
              "/zoo.cfg.dynamic",
              " = controller.quorum.bootstrap.servers=",
              " = (default.replication.factor|min.insync.replicas|inter.broker.protocol.version)="));

  /** What a missing line of the inventory, or another release, never deletes. */
  private static final Pattern STAYS =
      Pattern.compile(
          "^kafka (topic|quota|acl User:connect-)|/etc/kafka-connect/secrets/|/limits.d/"
              + "|/(log4j.properties|log4j2.yaml|metrics.yaml|logback.xml) ");

  private static final Pattern ROLE =
      Pattern.compile(
          "(node\\d) .*?[ /](?:zz-groundwork-)?(kafka-controller|kafka-connect|kafka|zookeeper)(?:-variables)?[ /.].*");

  ClusterState and(ClusterState other) {
    return new ClusterState(
        Stream.concat(lines.stream(), other.lines.stream()).collect(Collectors.toSet()));
  }

  ClusterState withoutProcesses() {
    return filter(line -> !PROCESS.matcher(line).matches());
  }

  /** Returns the lines that went, with a minus, and those that came, with a plus. */
  List<String> changesTo(ClusterState later) {
    return Stream.concat(
            notIn(later).map(line -> "- " + line), later.notIn(this).map(line -> "+ " + line))
        .toList();
  }

  /** Returns the new processes of a later state that a plan has not announced. */
  List<String> unannouncedStarts(ClusterState later, RunResult plan) {
    return later
        .notIn(this)
        .map(PROCESS::matcher)
        .filter(Matcher::matches)
        .filter(process -> !plan.announcesStart(process.group(1), process.group(2)))
        .map(process -> process.group(2) + " on " + process.group(1))
        .toList();
  }

  /**
   * Returns what this state lacks (minus) or has besides (plus) a fresh install of its inventory.
   */
  List<String> differencesFromFresh(ClusterState fresh, InventoryVersion inventory) {
    Set<String> subjects =
        fresh.lines.stream().map(ClusterState::subject).collect(Collectors.toSet());
    Predicate<String> compared =
        line ->
            !OWN_HISTORY.matcher(line).find()
                && isListed(line, inventory)
                && (subjects.contains(subject(line)) || !STAYS.matcher(line).find());
    return fresh.withoutKeysJar().filter(compared).changesTo(withoutKeysJar().filter(compared));
  }

  private ClusterState withoutKeysJar() {
    return new ClusterState(
        lines.stream()
            .map(line -> line.replaceAll(":/opt/groundwork-login/refused-keys-[^ :]+", ""))
            .collect(Collectors.toSet()));
  }

  /** The files of a host or a role stay when it leaves the inventory. */
  private static boolean isListed(String line, InventoryVersion inventory) {
    Matcher role = ROLE.matcher(subject(line) + " ");
    if (role.matches()) {
      return inventory.hostsWith(role.group(2)).contains(role.group(1));
    }
    return line.startsWith("kafka ") || inventory.has("/hosts/" + line.split(" ", 2)[0]);
  }

  private static String subject(String line) {
    return line.split(" = ", 2)[0];
  }

  private Stream<String> notIn(ClusterState other) {
    return lines.stream().filter(line -> !other.lines.contains(line)).sorted();
  }

  private ClusterState filter(Predicate<String> kept) {
    return new ClusterState(lines.stream().filter(kept).collect(Collectors.toSet()));
  }
}
