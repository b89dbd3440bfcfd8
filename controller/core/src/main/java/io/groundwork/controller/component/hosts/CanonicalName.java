package io.groundwork.controller.component.hosts;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.OwnNames;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which name comes first in a host's own line of /etc/hosts. {@code hostname -f} prints it,
 * and Kerberos and NFSv4 take the machine's identity from it. A new line keeps the machine's name.
 * A written line keeps its first name until baseline.canonical_name says otherwise.
 */
final class CanonicalName {
  private final Inventory inventory;
  private final Host host;
  private final Facts facts;
  private final OwnNames names;
  private final @Nullable String setting;

  static FactRequest.MachineNames request(Host host) {
    return new FactRequest.MachineNames(IpAddresses.isLiteral(host.address()));
  }

  CanonicalName(PlanContext planContext, Host host) {
    this.inventory = planContext.inventory();
    this.host = host;
    this.facts = planContext.facts(host);
    this.names = facts.find(request(host)).orElse(new OwnNames(List.of(), List.of()));
    this.setting =
        host.has("baseline")
            ? host.settings("baseline", BaselineSettings.class).canonicalName()
            : null;
  }

  /** Returns the names of the host's own line. */
  List<String> line() {
    boolean isKept = names.written().indexOf(first()) == 1;
    List<String> original = names.original();
    List<String> line = new ArrayList<>(List.of(first(), host.name(), facts.hostname()));
    // An alias that stayed in an earlier line would become the name of the address.
    if (!original.isEmpty() && IpAddresses.isSameAddress(original.get(0), host.address())) {
      original.stream()
          .skip(1)
          .filter(name -> !isKept || names.written().contains(name))
          .forEach(line::add);
    }
    return line.stream()
        .filter(name ->
            name.equals(host.name()) || (isFree(name) && (isKept || !HostsFile.isLocalhost(name))))
        .distinct()
        .toList();
  }

  private String first() {
    if (setting != null) {
      return setting;
    }
    if (!names.written().isEmpty()) {
      return names.written().get(1);
    }
    return isOfAnotherInterface() ? facts.hostname() : nameIn(names.original());
  }

  /** Services may listen under such a name, so it keeps its address. */
  private boolean isOfAnotherInterface() {
    return names.original().stream()
        .limit(1)
        .anyMatch(at ->
            !IpAddresses.isSameAddress(at, host.address())
                && at.contains(":") == host.address().contains(":")
                && facts.addresses().stream().anyMatch(own -> IpAddresses.isSameAddress(at, own)));
  }

  private boolean isFree(String name) {
    return !name.isEmpty() && !inventory.hosts().containsKey(name);
  }

  private String nameIn(List<String> line) {
    return line.isEmpty() || HostsFile.isLocalhost(line.get(1)) ? facts.hostname() : line.get(1);
  }

  /** Warns of a changed name that the facts show. */
  void check(Findings findings) {
    if (!isOnlyInDns()) {
      compare(nameIn(names.original()), findings);
    }
  }

  /** Warns of a changed name that only the name servers know, which may be slow. */
  void checkWithDns(NodeQueries nodeQueries, Findings findings) {
    if (isOnlyInDns() && mayBeRenamed()) {
      List<String> lookup = List.of("getent", "-s", "dns", "ahosts", facts.hostname());
      QueryResult<Answer.Text> found =
          nodeQueries.ask(
              host.name(), new NodeQuery.Output(lookup, (int) OwnNames.LOOKUP_LIMIT.toMillis()));
      compare(nameIn(OwnNames.ofLookup(found.isAnswered() ? found.answer().text() : "")), findings);
    }
  }

  private boolean isOnlyInDns() {
    return !names.written().isEmpty()
        && names.original().isEmpty()
        && !facts.hostname().contains(".");
  }

  /** Any other first name was the machine's, or the operator's choice. */
  private boolean mayBeRenamed() {
    return setting == null
        && IpAddresses.isLiteral(host.address())
        && List.of(host.name(), facts.hostname()).contains(first());
  }

  private void compare(String own, Findings findings) {
    if (mayBeRenamed() && !own.equalsIgnoreCase(first()) && isFree(own)) {
      List<String> keys = List.of("hosts", host.name(), "baseline", "canonical_name");
      Advice advice =
          Advice.when(
                  Advice.Premise.FORMER_NAME_WANTED,
                  new AdviceStep.EditInventory(keys, own),
                  AdviceStep.run("install"))
              .or(Advice.Premise.PRESENT_NAME_WANTED, new AdviceStep.EditInventory(keys, first()));
      findings.add(
          Finding.error(
                  host.name(),
                  NetworkChecklist.CANONICAL_NAME,
                  "with Groundwork's line in /etc/hosts, hostname -f prints "
                      + first()
                      + " instead of "
                      + own,
                  "Kerberos, NFSv4 and management agents take the machine's identity from that name",
                  advice)
              .withLevel(Level.WARNING));
    }
  }
}
