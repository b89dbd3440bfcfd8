package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The brokers' file that says which subject each user with a company login has. */
public final class CompanyUsers {
  public static final String PATH = "/etc/kafka/logins/users.properties";
  public static final FileLines REQUEST = FileLines.all(PATH);

  private CompanyUsers() {}

  /**
   * Refuses another subject unless the run can first remove the ACLs of the earlier one, and then
   * gives the new one to all brokers.
   */
  static Optional<Finding> check(
      PlanContext planContext, List<Planned> plan, CredentialChange change) {
    List<String> users = withOtherSubject(planContext, plan);
    if (users.isEmpty()) {
      return Optional.empty();
    }
    boolean removesAcls = change.setsAllPasswords() && change.ask(Map.of()).isAnswered();
    List<String> leftOut =
        change.leftOut(EncryptedServices.BROKER).stream().map(Host::name).toList();
    if (removesAcls && leftOut.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(
            null,
            SecurityChecklist.ACLS_INHERITED,
            "the subject of "
                + Format.shortList(users)
                + " changes, but this run "
                + (removesAcls
                    ? "leaves out " + Format.shortList(leftOut)
                    : "cannot remove ACLs first"),
            removesAcls
                ? "the earlier subject would keep the user's ACLs there"
                : "the new subject would have the ACLs of the earlier one",
            "Keep the subject that the brokers have in "
                + PATH
                + " for this run, or rename the user. Change a subject with a complete install, while the brokers run."));
  }

  /** Returns the users that a broker has and the inventory lacks, with their logins. */
  static Map<String, String> unlisted(PlanContext planContext) {
    Map<String, UserSettings> listed = Credentials.users(planContext.inventory());
    Map<String, String> unlisted = new TreeMap<>();
    for (Map<String, String> subjects : installed(planContext)) {
      for (String key : subjects.keySet()) {
        String name = key.substring(key.indexOf('.') + 1);
        UserSettings user = listed.get(name);
        if (key.contains(".") && (user == null || !key.equals(user.login().word() + "." + name))) {
          unlisted.put(name, key.substring(0, key.indexOf('.')));
        }
      }
    }
    return unlisted;
  }

  private static List<Map<String, String>> installed(PlanContext planContext) {
    return planContext.facts().values().stream()
        .flatMap(facts -> facts.answer(REQUEST).optionalText().stream())
        .map(StartedProperties::parse)
        .toList();
  }

  /** Returns the users to whom a plan gives another subject than any broker has for them. */
  public static List<String> withOtherSubject(PlanContext planContext, List<Planned> plan) {
    List<Map<String, String>> installed = installed(planContext);
    Set<String> users = new TreeSet<>();
    for (Planned each : plan) {
      if (each.resource() instanceof File file && file.path().equals(PATH)) {
        StartedProperties.parse(file.content())
            .forEach((key, subject) -> {
              if (installed.stream().anyMatch(subjects -> subjects.containsKey(key))
                  && installed.stream().noneMatch(subjects -> subject.equals(subjects.get(key)))) {
                users.add(key.substring(key.indexOf('.') + 1));
              }
            });
      }
    }
    return List.copyOf(users);
  }
}
