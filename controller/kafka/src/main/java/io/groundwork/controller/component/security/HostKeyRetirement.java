package io.groundwork.controller.component.security;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.security.ClusterKeys.Reason;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import org.jspecify.annotations.Nullable;

/**
 * Retires the key of a machine that is removed or was reinstalled. The members record this before
 * anything else changes, so a later install locks the key out if the command does not get that far.
 */
public final class HostKeyRetirement {
  private final PlanContext members;
  private final KeyRetirement retirement;
  private final @Nullable Resource record;

  /**
   * @param record null if the host has no key, or an earlier run has recorded its removal
   */
  private HostKeyRetirement(RunControl context, PlanContext members, @Nullable Resource record) {
    this.members = members;
    this.retirement = new KeyRetirement(context);
    this.record = record;
  }

  /**
   * Plans the retirement for a host that leaves, and announces the restarts.
   *
   * @param others the run context of the remaining hosts
   * @param all the plan context with the host's facts, unless its machine is gone
   * @param rest the plan context without the host
   */
  public static HostKeyRetirement ofRemoved(
      RunControl others, PlanContext all, PlanContext rest, Host host) {
    if (ClusterKeys.of(rest).members().contains(host.name())) {
      // It loses only a role, and its other services use the same key.
      return new HostKeyRetirement(others, rest, null);
    }
    warnOfPasswords(others, all, host);
    if (!ClusterKeys.of(all).areHeldBy(host)) {
      return new HostKeyRetirement(others, rest, null);
    }
    Resource record = ClusterKeys.of(all).removalRecord(host.name());
    return new HostKeyRetirement(others, rest, record)
        .announce(ClusterKeys.of(rest).withNextKey(host.name()), host);
  }

  /** Returns the context in which a host that is installed again gets a new key. */
  public static PlanContext withNewKey(PlanContext all, Host host) {
    ClusterKeys keys = ClusterKeys.of(all);
    return keys.members().contains(host.name()) ? keys.withNextKey(host.name()) : all;
  }

  /**
   * Plans the retirement for a host that is installed again, and announces any restarts.
   *
   * @param all the result of {@link #withNewKey}
   */
  public static HostKeyRetirement ofRebuilt(RunControl context, PlanContext all, Host host) {
    warnOfPasswords(context, all, host);
    ClusterKeys keys = ClusterKeys.of(all);
    return keys.members().contains(host.name())
        ? new HostKeyRetirement(context, all, keys.record()).announce(all, host)
        : new HostKeyRetirement(context, all, null);
  }

  /** All workers share their passwords, so only a renewal of all locks one of them out. */
  private static void warnOfPasswords(RunControl run, PlanContext all, Host host) {
    if (SecuritySettings.wanted(all.inventory()).isEncrypted()
        && ServiceAccounts.components(all.inventory()).stream().anyMatch(host::has)) {
      run.report(
          Event.Finding.warning(
              null,
              SecurityChecklist.RETIRED_KEYS,
              "the passwords and the REST key that " + host.name() + " had as a worker stay valid",
              "the other workers use the same accounts",
              "If its disk may be in other hands, set components.security.renewal to "
                  + (Credentials.of(all).renewal() + 1L)
                  + " afterwards, and run install."));
    }
  }

  /**
   * @param retired a context in which the key is retired
   */
  private HostKeyRetirement announce(PlanContext retired, Host host) {
    if (SecuritySettings.wanted(members.inventory()).isEncrypted()) {
      retirement.note(cost(ClusterKeys.of(retired), host));
    } else {
      retirement.note(
          "any key that "
              + host.name()
              + " had is retired; encryption is off, so no member restarts for that");
    }
    return this;
  }

  private static String cost(ClusterKeys keys, Host host) {
    String key = "the old key of " + host.name();

    return switch (keys.due()) {
      case null -> "the members lock out " + key + " without a restart";
      case SINGLE_KEY ->
          "at the end, one rolling restart locks out "
              + key
              + ", on "
              + Format.shortList(keys.hostsToRestart());
      default -> "at the end, two rolling restarts of all members lock out " + key;
    };
  }

  /** Says what the lock-out costs if members are reinstalled one after the other. */
  public static String costOfRound(PlanContext all) {
    ClusterKeys keys = ClusterKeys.of(all);
    if (!keys.refusesSingleKeys() || (keys.due() != null && keys.due() != Reason.SINGLE_KEY)) {
      return "Once all members are reinstalled, two rolling restarts lock the old keys out.";
    }
    return keys.hostsToRestart().isEmpty()
        ? "The members lock the old keys out without a restart."
        : "The members lock the old keys out. These restart once for that, unless they are reinstalled: "
            + Format.shortList(keys.hostsToRestart())
            + ".";
  }

  /** Checks whether the host has a key to retire. */
  public boolean isNeeded() {
    return record != null;
  }

  /** Records on the members that the key is retired. */
  public void record() {
    if (record != null) {
      retirement.planRecord(members, record).apply();
    }
  }

  /** Locks the key of a wiped machine out at once, where that needs no restart. */
  public void lockOutEarly() {
    if (record != null) {
      retirement.writeLists(members);
    }
  }

  /** Locks the key out, or warns that it is still valid. */
  public void lockOut() {
    retirement.lockOut(members);
  }
}
