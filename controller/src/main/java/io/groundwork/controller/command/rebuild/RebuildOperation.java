package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.ClusterMembers;
import io.groundwork.controller.engine.MigrationSteps;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.Preflight.Access;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.HostKeys.Comparison;
import io.groundwork.controller.session.HostKeys.Key;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Brings a reinstalled machine back into its cluster: checks that the other members are healthy
 * without it, accepts its new host key on proof, restores its old ids, keeps the data that
 * survived, and waits until the rest has been copied. The other hosts change only to lock its old
 * key out.
 *
 * <p>The new host key is accepted, and the machine is logged in to, only after the checks of the
 * other members have passed. Nothing on the machine changes while data that only it had would be
 * lost, unless the user has given up that data by name.
 */
public final class RebuildOperation implements Operation {
  private final String name;
  private final @Nullable String fingerprint;
  private final Set<String> acceptedLosses;
  private final HostKeys keys;

  /**
   * @param name the name of the host in the inventory
   * @param fingerprint the fingerprint of its new key, as read on the machine; null if not given
   * @param acceptedLosses names of the data that may be lost if no other member has it
   */
  public RebuildOperation(
      String name, @Nullable String fingerprint, Set<String> acceptedLosses, HostKeys keys) {
    this.name = name;
    this.fingerprint = fingerprint;
    this.acceptedLosses = Set.copyOf(acceptedLosses);
    this.keys = keys;
  }

  @Override
  public void run(RunContext context) {
    Inventory all = context.runInputs().inventory();
    Host host = named(all);
    HostKeyProof proof = new HostKeyProof(host, fingerprint, all.file());
    Comparison compared = keys.compare(host);
    proof.refusal(compared).ifPresent(context::refuse);
    Inventory others = all.filter(other -> !other.name().equals(name));
    Map<String, Facts> facts = new LinkedHashMap<>(others(context, others));
    PlanContext rest =
        new Preflight(context.withInventory(others)).preparePlanContext(Map.copyOf(facts));
    MigrationSteps steps = new MigrationSteps(context.withInventory(others), rest);
    Optional<Key> fresh = proof.accepted(compared);
    if (fresh.isPresent()) {
      steps.requireRebuildable(Facts.NONE);
      requireOthersHealthy(context, recoveries(context, all, rest, host));
      accept(context, host, fresh.get());
    }
    facts.putAll(own(context, all));
    if (fresh.isEmpty()) {
      steps.requireRebuildable(facts.getOrDefault(name, Facts.NONE));
    }
    Host known = withRememberedIds(context, recoveries(context, all, rest, host), host, facts);
    new RebuildHost(
            context.withInventory(all.with(known)),
            known,
            recoveries(context, all, rest, known),
            acceptedLosses,
            this::requireOthersHealthy)
        .run(facts);
  }

  private Host named(Inventory all) {
    Host host = all.hosts().get(name);
    if (host == null) {
      throw new InvalidInputException(
          "--host " + name,
          "not found in the inventory",
          "Use one of these hosts: " + String.join(", ", all.hosts().keySet()));
    }
    return host;
  }

  private Map<String, Facts> others(RunContext context, Inventory others) {
    PlanContext reached = connect(context, others);
    Map<String, String> stopped =
        new ClusterMembers(
                context.runInputs().inventory(), context.runInputs().components().values())
            .blockedHosts(reached.unreachable());
    if (stopped.containsKey(name)) {
      throw new RunAbortedException("a member of its cluster cannot be reached");
    }
    return reached.facts();
  }

  private Map<String, Facts> own(RunContext context, Inventory all) {
    PlanContext reached = connect(context, all.filter(host -> host.name().equals(name)));
    if (reached.facts().isEmpty()) {
      throw new RunAbortedException(name + " cannot be reached");
    }
    return reached.facts();
  }

  private PlanContext connect(RunContext context, Inventory hosts) {
    return new Preflight(context.withInventory(hosts)).connect(Access.CHANGE);
  }

  /** Returns how each cluster of the host can recover it. */
  public static List<MemberRecovery> recoveries(
      RunContext context, Inventory all, PlanContext rest, Host host) {
    List<MemberRecovery> recoveries = new ArrayList<>();
    for (Component component : context.runInputs().components().values()) {
      if (host.has(component.schema().name())
          && component instanceof ClusteredComponent clustered) {
        recoveries.add(clustered.recovery(all, rest, host));
      }
    }
    return recoveries;
  }

  private void requireOthersHealthy(RunContext context, List<MemberRecovery> recoveries) {
    boolean open =
        context
            .gateRunner()
            .findClosedGates(
                recoveries.stream()
                    .flatMap(memberRecovery -> memberRecovery.othersHealthyGates().stream())
                    .toList())
            .isEmpty();
    if (!open) {
      throw context.refuse(
          name,
          "not rebuilt",
          "the cluster cannot do without this host now, see the closed gates above",
          "Nothing was changed. Repair the other members first ('groundwork verify' shows what is"
              + " wrong), then run this command again.");
    }
  }

  private void accept(RunContext context, Host host, Key key) {
    String text =
        keys.accept(host, key)
            .map(old -> "; the previous known_hosts file was saved as " + old)
            .orElse("");
    note(context, "new host key " + key + " accepted" + text);
  }

  private Host withRememberedIds(
      RunContext context, List<MemberRecovery> recoveries, Host host, Map<String, Facts> facts) {
    Host known = host;
    Facts own = java.util.Objects.requireNonNull(facts.get(name));
    for (MemberRecovery memberRecovery : recoveries) {
      known = memberRecovery.withRememberedId(known, own, context.sessionPool());
    }
    if (!known.equals(host)) {
      note(context, "using the ids that the other members know for this host");
    }
    return known;
  }

  private void note(RunContext context, String text) {
    context.runInputs().events().add(new Event.Note(name, "", text));
  }

  /**
   * Decides whether to trust the new host key of a reinstalled machine. The user must have read its
   * fingerprint on the machine itself; the key presented over the network proves nothing.
   *
   * @param fingerprint the fingerprint read there, {@code SHA256:} and 43 characters; null if not
   *     given
   * @param inventory the inventory file, for the suggested command
   */
  private record HostKeyProof(Host host, @Nullable String fingerprint, Path inventory) {
    private static final String FORM = "SHA256:[A-Za-z0-9+/]{43}";

    /**
     * @throws InvalidInputException if the fingerprint is malformed
     */
    HostKeyProof {
      if (fingerprint != null && !fingerprint.matches(FORM)) {
        throw new InvalidInputException(
            "--host-key " + fingerprint,
            "not a valid fingerprint: expected SHA256: and 43 characters",
            "Read it on the machine's console: " + onConsole());
      }
    }

    /** Returns the reason to refuse the host, or empty if one of its keys is trusted. */
    Optional<Event.Failed> refusal(Comparison keys) {
      if (fingerprint == null) {
        return keys.trusted() ? Optional.empty() : Optional.of(unproved(keys));
      }
      return keys.presented(fingerprint).isPresent()
          ? Optional.empty()
          : Optional.of(
              failed(
                  "host key refused",
                  keys.place()
                      + " presented "
                      + list(keys.presented())
                      + ", none of which matches "
                      + fingerprint,
                  "Nothing was changed. Read the fingerprint on the machine's console ("
                      + onConsole()
                      + "), and check that the address belongs to this machine. If both are"
                      + " correct, the connection may be intercepted."));
    }

    /** Returns the key to add to the known hosts, or empty if it is already there. */
    Optional<Key> accepted(Comparison keys) {
      return keys.trusted() || fingerprint == null ? Optional.empty() : keys.presented(fingerprint);
    }

    private Event.Failed unproved(Comparison keys) {
      String known =
          keys.known().isEmpty()
              ? keys.file() + " contains no key of this host"
              : keys.file() + " contains " + list(keys.known());
      return failed(
          keys.known().isEmpty() ? "host key unknown" : "host key changed",
          keys.place() + " presented " + list(keys.presented()) + "; " + known,
          "Nothing was changed. Read the fingerprints on the machine's console ("
              + onConsole()
              + "). If one of them matches a presented key, run: "
              + command()
              + ", with the fingerprint from the console. If none matches, the connection may be"
              + " intercepted.");
    }

    /**
     * Returns the command to run next. It does not contain the presented fingerprint, because users
     * would paste it without comparing.
     */
    private String command() {
      return "groundwork rebuild --host "
          + host.name()
          + " -i "
          + inventory
          + " --host-key FINGERPRINT";
    }

    private static String onConsole() {
      return "for f in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $f; done";
    }

    private static String list(List<Key> keys) {
      return keys.stream().map(Key::toString).collect(Collectors.joining(", "));
    }

    private Event.Failed failed(String what, String why, String next) {
      return new Event.Failed(host.name(), what, why, next, ExitCodes.UNREACHABLE);
    }
  }
}
