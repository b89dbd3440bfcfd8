package io.groundwork.controller.command.restore;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.command.rebuild.HostKeyProof;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Map;

/**
 * The host keys of reinstalled machines, which the user has read on the machines themselves.
 *
 * @param fingerprints by host
 */
public record GivenHostKeys(Map<String, String> fingerprints, HostKeys keys) {
  /** Adds them to the known hosts. Returns false if a dry run ends here, because it adds none. */
  boolean accept(RunContext context, RestoreOptions options) {
    Inventory inventory = context.runInputs().inventory();
    boolean isTrusted = true;
    for (Map.Entry<String, String> given : fingerprints.entrySet()) {
      Host host = inventory.hosts().get(given.getKey());
      if (host == null) {
        throw new InvalidInputException(
            "--host-key " + given.getKey(),
            "not found in the inventory",
            "Write HOST=FINGERPRINT, with one of these hosts: "
                + String.join(", ", inventory.hosts().keySet()));
      }
      HostKeyProof proof = new HostKeyProof(host, given.getValue(), inventory.file());
      HostKeys.Comparison compared = keys.compare(host);
      proof.refusal(compared).ifPresent(context::refuse);
      HostKeys.Key key = proof.accepted(compared).orElse(null);
      if (key != null) {
        isTrusted = !options.dryRun();
        if (isTrusted) {
          keys.accept(host, key)
              .ifPresent(old ->
                  context.note(
                      host.name(), "", "the previous known_hosts file was saved as " + old));
        } else {
          context.note(
              host.name(),
              "",
              "a dry run does not log in with a new host key, so it checks nothing else");
        }
        options.report(
            context, host.name(), "", "host key", new Difference("key", "", key.toString()));
      }
    }
    return isTrusted;
  }
}
