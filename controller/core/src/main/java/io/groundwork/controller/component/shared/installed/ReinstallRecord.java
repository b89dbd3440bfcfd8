package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.shared.installed.HostProgress.State;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records how far the reinstalls of all hosts have got. Every host has a copy, so it outlives each
 * machine and the operator's. It stays after the round, so that a repeated command wipes nothing.
 *
 * @param serial the copy with the highest one counts
 * @param hosts by address, which outlasts a new name
 * @param lockOut the digest of the inventory while only the lock-out of old keys is left; else null
 * @param round the last one that has begun
 */
public record ReinstallRecord(
    int format,
    long serial,
    Map<String, HostProgress> hosts,
    @Nullable String lockOut,
    Round round) {
  public static final FileLines REQUEST = FileLines.all(ReinstallQuery.RECORD);

  private static final RecordReader<ReinstallRecord> READER =
      new RecordReader<>(REQUEST, ReinstallRecord::parse);
  private static final int FORMAT = RecordKind.REINSTALL_ROUND.newest();
  private static final Round FIRST = new Round(1, List.of(), false);
  private static final String HEADER =
      "# Written by Groundwork: how far 'groundwork reinstall' has got on all hosts.\n";

  /**
   * A pass through all hosts, which may take several commands with --limit.
   *
   * @param number from 1 on; 0 before the first round
   * @param pending the addresses of the hosts that no command has selected in this round. Their
   *     progress is that of an earlier one
   */
  public record Round(int number, List<String> pending, boolean abandoned) {}

  /** Returns the newest copy in the facts. Ends the run with a refusal if one cannot be read. */
  public static ReinstallRecord newest(
      Map<String, Facts> facts, Function<Event.Failed, RuntimeException> refuse) {
    ReinstallRecord newest =
        new ReinstallRecord(FORMAT, 0, Map.of(), null, new Round(0, List.of(), false));
    for (Map.Entry<String, Facts> each : facts.entrySet()) {
      RecordReader.Parsed<ReinstallRecord> copy = READER.read(each.getValue());
      if (copy.problem() != null) {
        throw refuse.apply(
            new Event.Failed(
                each.getKey(),
                "cannot read " + ReinstallQuery.RECORD,
                copy.problem(),
                "Use the version of Groundwork that wrote it. If it is damaged, copy it from another host.",
                ExitCodes.FAILED));
      }
      newest = copy.value() != null && copy.value().serial > newest.serial ? copy.value() : newest;
    }
    return newest;
  }

  /** Checks whether a host's copy has any former system, without the time to parse it. */
  static boolean hasFormerSystem(Facts facts) {
    return facts.text(REQUEST).orElse("").contains("\"machineId\"");
  }

  public static ReinstallRecord parse(String text) throws IOException {
    try {
      JsonNode tree = Mapper.JSON.readTree(text.substring(text.indexOf('\n') + 1));
      int format = RecordKind.REINSTALL_ROUND.require(tree.path("format").asString(""));
      if (format == 1 && tree instanceof ObjectNode fields) {
        fields.put("format", FORMAT).set("round", Mapper.JSON.valueToTree(FIRST));
      }
      return Mapper.JSON.treeToValue(tree, ReinstallRecord.class);
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  public File file() {
    String text = HEADER + Mapper.JSON.valueToTree(this).toPrettyString() + "\n";
    return File.ofRecord(ReinstallQuery.RECORD, text);
  }

  public HostProgress of(Host host) {
    return hosts.getOrDefault(host.address(), HostProgress.DUE);
  }

  /** Checks whether the host's last reinstall is complete, in whichever round. */
  public boolean isDone(Host host) {
    return of(host).state() == State.DONE;
  }

  /** Checks whether the present round has yet to reinstall the host. */
  public boolean isDue(Host host) {
    return !isDone(host) || isPending(host);
  }

  private boolean isPending(Host host) {
    return round.pending.contains(host.address());
  }

  private boolean isUnfinished(Host host) {
    return hosts.containsKey(host.address()) && !isDone(host);
  }

  /**
   * Checks whether the round still expects the host. One that was added later is not a part of it.
   */
  public boolean awaits(Host host) {
    return isPending(host) || isUnfinished(host);
  }

  /**
   * Checks whether --again for these hosts continues the round. The first round began without that
   * option, so there it continues only what was interrupted.
   */
  public boolean isOpenFor(Collection<Host> selected) {
    return lockOut != null
        || selected.stream().anyMatch(round.number > 1 ? this::awaits : this::isUnfinished);
  }

  /**
   * Returns the record once these hosts are due. What is known of an unfinished one stays. A host's
   * second reinstall begins the next round, unless others of its roles still wait for their first:
   * those that are done must not become due again.
   */
  public ReinstallRecord begin(List<Host> due, Collection<Host> all) {
    List<String> roles = due.stream().flatMap(host -> host.roles().stream()).toList();
    List<Host> others = all.stream().filter(host -> !due.contains(host)).toList();
    boolean isUnderWay =
        others.stream()
            .anyMatch(host -> awaits(host) && !Collections.disjoint(host.roles(), roles));
    boolean isNext =
        round.number == 0
            || round.abandoned
            || (!isUnderWay && !due.stream().allMatch(this::isDue));
    List<String> pending =
        new ArrayList<>(isNext ? others.stream().map(Host::address).toList() : round.pending);
    Map<String, HostProgress> next = new TreeMap<>(hosts);
    for (Host host : due) {
      pending.remove(host.address());
      next.put(host.address(), isDone(host) ? HostProgress.DUE : of(host));
    }
    return new ReinstallRecord(
        FORMAT, serial + 1, next, null, new Round(round.number + (isNext ? 1 : 0), pending, false));
  }

  /** Returns the record in which no host waits for a new system. */
  public ReinstallRecord abandon() {
    Map<String, HostProgress> done = new TreeMap<>(hosts);
    done.values().removeIf(each -> each.state() != State.DONE);
    return new ReinstallRecord(
        FORMAT, serial + 1, done, null, new Round(round.number, List.of(), true));
  }

  public ReinstallRecord with(Host host, HostProgress progress) {
    Map<String, HostProgress> all = new TreeMap<>(hosts);
    all.put(host.address(), progress);
    return new ReinstallRecord(FORMAT, serial + 1, all, null, round);
  }

  /** Returns the record without hosts that have left; this one if it does not know them. */
  public ReinstallRecord without(Set<String> addresses) {
    Map<String, HostProgress> rest = new TreeMap<>(hosts);
    List<String> pending = new ArrayList<>(round.pending);
    boolean wasPending = pending.removeAll(addresses);
    return rest.keySet().removeAll(addresses) || wasPending
        ? new ReinstallRecord(
            FORMAT, serial + 1, rest, lockOut, new Round(round.number, pending, round.abandoned))
        : this;
  }

  public ReinstallRecord withLockOut(@Nullable String digest) {
    return new ReinstallRecord(FORMAT, serial + 1, hosts, digest, round);
  }

  /** Starts Jackson only where there is a record, because that is slow. */
  private static final class Mapper {
    static final ObjectMapper JSON =
        JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private Mapper() {}
  }
}
