package io.groundwork.controller.component.shared.installed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.secret.PluginSecrets;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.tree.InventoryContent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The record on a host of the inventories that were installed. The history of runs cannot serve for
 * this: it lacks the runs that changed only other hosts, and restarts push installs out of it.
 *
 * @param entries oldest first, each inventory once
 * @param admitted the texts of the last one's {@link Admission}s, by host; empty in format 1
 */
public record InventoryHistory(List<Entry> entries, Map<String, List<String>> admitted) {

  public static final String PATH = RecordKind.INVENTORIES.path();

  public static final FileLines REQUEST = FileLines.all(PATH);

  public static final InventoryHistory NONE = new InventoryHistory(List.of(), Map.of());

  static final RecordReader<InventoryHistory> READER =
      new RecordReader<>(REQUEST, InventoryHistory::parse);

  private static final int KEPT = 200;
  private static final int LONGEST_OPERATOR = 100;
  private static final String ADMITS = "admits=";
  private static final Pattern LINE =
      Pattern.compile("installed=([0-9]{1,9}) ([0-9a-f]{64}) ([0-9]{1,12}) (.*)");

  /**
   * The last time that an inventory became the installed one.
   *
   * @param number gives the order, because the operators' clocks may differ
   * @param epochSecond when the run began
   * @param operator user@controller
   */
  public record Entry(int number, String digest, long epochSecond, String operator) {}

  /** Returns the digest of an inventory. No secret enters it, so none can be guessed from it. */
  public static String digest(Inventory inventory) {
    return digest(inventory.content(), inventory.hosts().keySet());
  }

  static String digest(InventoryContent content, Set<String> hosts) {
    String text = content.text(hosts, (key, value) -> !PluginSecrets.in(key, value).isEmpty());
    return HexDigest.sha256(text.getBytes(UTF_8));
  }

  /** Returns the record in a host's facts; empty if it is damaged, or has a later format. */
  public static Optional<InventoryHistory> of(Facts facts) {
    return facts.text(REQUEST).isEmpty()
        ? Optional.of(NONE)
        : Optional.ofNullable(READER.read(facts).value());
  }

  private static InventoryHistory parse(String text) throws IOException {
    List<Entry> entries = new ArrayList<>();
    Map<String, List<String>> admitted = new TreeMap<>();
    for (String each : RecordKind.INVENTORIES.lines(text)) {
      if (each.startsWith(ADMITS)) {
        List<String> fields = List.of(each.substring(ADMITS.length()).split("\t", -1));
        admitted.put(fields.getFirst(), fields.subList(1, fields.size()));
        continue;
      }
      Matcher line = LINE.matcher(each);
      if (!line.matches()) {
        throw RecordKind.damaged();
      }
      entries.add(
          new Entry(
              Integer.parseInt(line.group(1)),
              line.group(2),
              Long.parseLong(line.group(3)),
              line.group(4)));
    }
    return new InventoryHistory(List.copyOf(entries), admitted);
  }

  /** Returns what this host and another one know together. */
  public InventoryHistory and(InventoryHistory other) {
    List<Entry> all = new ArrayList<>(entries);
    all.addAll(other.entries);
    all.sort(
        Comparator.comparingInt(Entry::number)
            .thenComparingLong(Entry::epochSecond)
            .thenComparing(Entry::digest)
            .reversed());
    Set<String> seen = new HashSet<>();
    List<Entry> latest = new ArrayList<>();
    for (Entry each : all) {
      if (latest.size() < KEPT && seen.add(each.digest())) {
        latest.add(each);
      }
    }
    Collections.reverse(latest);
    Map<String, List<String>> ofLast =
        Stream.of(this, other)
            .filter(each -> !latest.isEmpty() && each.endsWith(latest.getLast().digest()))
            .map(InventoryHistory::admitted)
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse(Map.of());
    return new InventoryHistory(List.copyOf(latest), ofLast);
  }

  /** Checks whether the inventory with this digest was installed last. */
  public boolean endsWith(String digest) {
    return !entries.isEmpty() && entries.get(entries.size() - 1).digest().equals(digest);
  }

  /** Returns what was installed after an inventory; nothing if that never was. */
  public List<Entry> after(String digest) {
    return entries.stream().dropWhile(each -> !each.digest().equals(digest)).skip(1).toList();
  }

  /** Returns the history once a run has installed an inventory. */
  public InventoryHistory with(String digest, RunInfo run) {
    if (endsWith(digest)) {
      return this;
    }
    int number = entries.isEmpty() ? 1 : entries.get(entries.size() - 1).number() + 1;
    String operator = run.operator().replaceAll("[\\p{Cntrl}\\v]", "?");
    Entry entry =
        new Entry(
            number,
            digest,
            run.startedAt().getEpochSecond(),
            operator.substring(0, Math.min(LONGEST_OPERATOR, operator.length())));
    return and(new InventoryHistory(List.of(entry), Map.of()));
  }

  /** Returns the history with what its last inventory, which is this one, admits. */
  public InventoryHistory admitting(Inventory last, List<AccessControl> components) {
    Map<String, List<String>> texts = new TreeMap<>();
    for (Host host : last.hosts().values()) {
      texts.put(
          host.name(),
          admissions(host, components).map(Admission::text).distinct().sorted().toList());
    }
    return new InventoryHistory(entries, texts);
  }

  /**
   * Returns what a host admits, and did not with the last inventory. A host that this inventory
   * lacked may admit what any other one does.
   */
  public List<Admission> addedBy(Host host, List<AccessControl> components) {
    List<String> own = admitted.get(host.name());
    List<String> texts =
        own != null ? own : admitted.values().stream().flatMap(List::stream).toList();
    return admissions(host, components).filter(each -> !each.isAmong(texts)).toList();
  }

  private static Stream<Admission> admissions(Host host, List<AccessControl> components) {
    return components.stream()
        .filter(each -> host.has(each.schema().name()))
        .flatMap(each -> each.admissions(host).stream());
  }

  /** Returns the file with this record. */
  public File file() {
    List<String> lines = new ArrayList<>();
    for (Entry each : entries) {
      lines.add(
          "installed=%s %s %s %s"
              .formatted(each.number, each.digest, each.epochSecond, each.operator));
    }
    admitted.forEach((host, texts) ->
        lines.add(ADMITS + host + texts.stream().map("\t"::concat).collect(Collectors.joining())));
    return File.ofRecord(
        PATH, RecordKind.INVENTORIES.text("the inventories that were installed.", lines));
  }
}
