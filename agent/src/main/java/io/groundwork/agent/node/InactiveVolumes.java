package io.groundwork.agent.node;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the inactive logical volumes of volume groups that are in use. They have no device, so only
 * LVM's metadata shows them.
 *
 * @param mapped the ids of the active mapped devices; LVM joins those of the group and the volume
 */
record InactiveVolumes(CommandRunner commands, Collection<String> mapped) {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** With --readonly, lvs takes no lock and saves no backup, but does not know what is active. */
  private static final List<String> LIST =
      List.of("lvs", "--readonly", "--noheadings", "-o", "vg_uuid,lv_uuid,lv_attr,vg_name,lv_name");

  private static final Pattern ROW =
      Pattern.compile("(?m)^ *([\\w!#-]{38}) +([\\w!#-]{38}) +(\\S{6,}) +(\\S+) +(\\S+) *$");

  /** The attributes of pools and snapshots, and of volumes that are meant to stay inactive. */
  private static final Pattern WITHOUT_OWN_DATA = Pattern.compile("[tdsS].*|.{9}k");

  /**
   * Returns those volumes. A physical volume stands in for them if lvs does not list its group.
   *
   * @param physical the physical volumes in use, each with the id of a device that is built on it
   */
  List<DiskContent> on(Map<DiskContent, String> physical) {
    List<MatchResult> rows = physical.isEmpty() ? List.of() : rows();
    List<DiskContent> found = new ArrayList<>();
    for (MatchResult row : rows) {
      if (isActive(row.group(1))
          && !isActive(row.group(1) + row.group(2))
          && !WITHOUT_OWN_DATA.matcher(row.group(3)).matches()) {
        String device = "/dev/" + row.group(4) + "/" + row.group(5);
        found.add(
            new DiskContent(
                device, DiskContent.INACTIVE, row.group(2), "", List.of(), List.of(), List.of()));
      }
    }
    physical.forEach((volume, id) -> {
      if (rows.stream().noneMatch(row -> id.startsWith(prefix(row.group(1))))) {
        found.add(volume);
      }
    });
    return found;
  }

  /** lvs fails for one damaged group, and still lists the others. */
  private List<MatchResult> rows() {
    try {
      return ROW.matcher(commands.run(LIMIT, LIST).output()).results().toList();
    } catch (IOException e) {
      // Without lvs, every physical volume counts as unread.
      return List.of();
    }
  }

  private boolean isActive(String uuids) {
    return mapped.stream().anyMatch(id -> id.startsWith(prefix(uuids)));
  }

  private static String prefix(String uuids) {
    return "LVM-" + uuids.replace("-", "");
  }
}
