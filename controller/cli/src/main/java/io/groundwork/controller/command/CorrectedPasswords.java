package io.groundwork.controller.command;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.EventSink;
import io.groundwork.inventory.Secret;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Explains the changes of a plan that concern a secret from a file with a byte order mark. Version
 * 1.0 installed the mark as a part of the secret, so the one in force changes although the file has
 * not.
 */
final class CorrectedPasswords {
  private static final String CAUSE =
      " a file with a byte order mark, which Groundwork 1.0 took for a part of it. If clients use"
          + " the old password, give them the new one";

  private final List<Secret> corrected;

  CorrectedPasswords(List<Secret> secrets) {
    this.corrected = secrets.stream().filter(Secret::hadByteOrderMark).toList();
  }

  /** Adds a note to the plan for each such change. */
  static void report(ClusterPlan plan, EventSink events) {
    CorrectedPasswords passwords = new CorrectedPasswords(plan.planContext().inventory().secrets());
    for (ClusterPlan.Item item : plan.items().toList()) {
      for (String text : passwords.changes(item.resource(), item.drift())) {
        events.add(new Event.Note(item.host(), item.component(), text));
      }
    }
  }

  /** Returns the explanations for a resource. A user or file that is new needs none. */
  List<String> changes(Resource resource, Drift drift) {
    List<String> changes = new ArrayList<>();
    if (resource instanceof Resource.SetsPasswords accounts) {
      accounts
          .passwords()
          .forEach((user, password) -> {
            if (isReplaced(drift, accounts.aspectOf(user)) && isIn(password)) {
              changes.add("the password of " + user + " changes: it comes from" + CAUSE);
            }
          });
    } else if (resource instanceof File file
        && isReplaced(drift, "content")
        && isIn(file.content())) {
      changes.add("a password in " + file.path() + " may change: it comes from" + CAUSE);
    }
    return changes;
  }

  private static boolean isReplaced(Drift drift, String what) {
    for (Difference difference : drift.differences()) {
      if (difference.what().equals(what)) {
        return !difference.seen().isEmpty() && !difference.couldNotBeRead();
      }
    }
    return false;
  }

  /** Kubernetes' manifests have passwords in Base64. */
  private boolean isIn(String text) {
    return corrected.stream()
        .map(Secret::reveal)
        .flatMap(secret ->
            Stream.concat(
                InventorySecrets.encodings(secret).stream(),
                Stream.of(
                    Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8)))))
        .anyMatch(text::contains);
  }
}
