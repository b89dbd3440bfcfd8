package io.groundwork.controller.engine.review;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.history.StoredFormat;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.review.HostProgress.State;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records how far the reinstalls of all hosts have got. Every host has a copy, so it outlives each
 * machine and the operator's. It stays after the round, so that a repeated command wipes nothing.
 *
 * @param serial the copy with the highest one counts
 * @param hosts by address, which outlasts a new name
 * @param lockOut the digest of the inventory while only the lock-out of old keys is left; else null
 */
public record ReinstallRecord(
    int format, long serial, Map<String, HostProgress> hosts, @Nullable String lockOut) {
  public static final String EVIDENCE = ReinstallQuery.RECORD + "#";

  private static final int FORMAT = 1;
  private static final String HEADER =
      "# Written by Groundwork: how far 'groundwork reinstall' has got on all hosts.\n";

  /** Returns the newest copy in the facts. Ends the run if one cannot be read. */
  public static ReinstallRecord newest(RunContext context, Map<String, Facts> facts) {
    ReinstallRecord newest = new ReinstallRecord(FORMAT, 0, Map.of(), null);
    for (Map.Entry<String, Facts> each : facts.entrySet()) {
      Facts.FileFact file = each.getValue().files().get(EVIDENCE);
      try {
        ReinstallRecord copy = file == null ? newest : parse(file.content());
        newest = copy.serial > newest.serial ? copy : newest;
      } catch (IOException e) {
        throw context.refuse(
            each.getKey(),
            "cannot read " + ReinstallQuery.RECORD,
            String.valueOf(e.getMessage()),
            "Use the version of Groundwork that wrote it. If it is damaged, copy it from another host.");
      }
    }
    return newest;
  }

  /** Checks whether a host's copy has any former system, without the time to parse it. */
  static boolean hasFormerSystem(Facts facts) {
    Facts.FileFact file = facts.files().get(EVIDENCE);
    return file != null && file.content().contains("\"machineId\"");
  }

  public static ReinstallRecord parse(String text) throws IOException {
    JsonNode tree = Mapper.JSON.readTree(text.substring(text.indexOf('\n') + 1));
    StoredFormat format = StoredFormat.parse(tree.path("format").asText());
    if (format.isNewer()) {
      throw new IOException(format.refusal());
    }
    return Mapper.JSON.treeToValue(tree, ReinstallRecord.class);
  }

  public File file() {
    String text = HEADER + Mapper.JSON.valueToTree(this).toPrettyString() + "\n";
    return new File(ReinstallQuery.RECORD, text, "root", "root", "0600", false);
  }

  public HostProgress of(Host host) {
    return hosts.getOrDefault(host.address(), HostProgress.DUE);
  }

  public boolean isDone(Host host) {
    return of(host).state() == State.DONE;
  }

  /** Checks whether a round has begun for one of these hosts, and has not ended. */
  public boolean isOpenFor(Collection<Host> selected) {
    return lockOut != null
        || selected.stream().anyMatch(host -> hosts.containsKey(host.address()) && !isDone(host));
  }

  public ReinstallRecord with(Host host, HostProgress progress) {
    Map<String, HostProgress> all = new TreeMap<>(hosts);
    all.put(host.address(), progress);
    return new ReinstallRecord(FORMAT, serial + 1, all, null);
  }

  public ReinstallRecord withLockOut(@Nullable String digest) {
    return new ReinstallRecord(FORMAT, serial + 1, hosts, digest);
  }

  /** Starts Jackson only where there is a record, because that is slow. */
  private static final class Mapper {
    static final ObjectMapper JSON =
        new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

    private Mapper() {}
  }
}
