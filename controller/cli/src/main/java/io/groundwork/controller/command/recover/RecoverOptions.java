package io.groundwork.controller.command.recover;

import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.AdviceStep;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The options of a recovery.
 *
 * @param gone names of the hosts whose machines are lost
 * @param acceptedLosses names of the topics and directories whose data may be lost
 * @param fingerprints those of new host keys, as read on the machines, by host
 * @param ignoredDisks UUIDs of disks that are not mounted, and do not have any data of the cluster
 */
public record RecoverOptions(
    Set<String> gone,
    Set<String> acceptedLosses,
    Map<String, String> fingerprints,
    Set<String> ignoredDisks,
    boolean dryRun,
    UserConsent consent) {

  /** Returns the advice to name these losses, too. */
  AdviceStep againLosing(Collection<String> names) {
    Set<String> all = new TreeSet<>(acceptedLosses);
    all.addAll(names);
    return AdviceStep.again("--lose", String.join(",", all));
  }
}
