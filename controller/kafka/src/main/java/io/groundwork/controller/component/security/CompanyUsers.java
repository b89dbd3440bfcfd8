package io.groundwork.controller.component.security;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The brokers' file that says which subject each user with a company login has. */
public final class CompanyUsers {
  public static final String PATH = "/etc/kafka/logins/users.properties";
  public static final String EVIDENCE = PATH + "#";

  private CompanyUsers() {}

  /** Refuses another subject unless the run can first remove the ACLs of the earlier one. */
  static Optional<Finding> check(
      PlanContext planContext, List<Planned> plan, CredentialChange change) {
    List<String> users = withOtherSubject(planContext, plan);
    if (users.isEmpty() || (change.setsAllPasswords() && change.ask(Map.of()).isAnswered())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(
            null,
            "acls-inherited",
            "the subject of "
                + Format.shortList(users)
                + " changes, but this run cannot remove ACLs first",
            "the new subject would have the ACLs of the earlier one",
            "Keep the subject that the brokers have in "
                + PATH
                + " for this run, or rename the user. Change a subject with a complete install, while the brokers run."));
  }

  /** Returns the users to whom a plan gives another subject than any broker has for them. */
  private static List<String> withOtherSubject(PlanContext planContext, List<Planned> plan) {
    List<Map<String, String>> installed =
        planContext.facts().values().stream()
            .flatMap(facts -> Stream.ofNullable(facts.files().get(EVIDENCE)))
            .map(file -> StartedProperties.parse(file.content()))
            .toList();
    Set<String> users = new TreeSet<>();
    for (Planned each : plan) {
      if (each.resource() instanceof File file && file.path().equals(PATH)) {
        StartedProperties.parse(file.content())
            .forEach(
                (key, subject) -> {
                  if (installed.stream().anyMatch(subjects -> subjects.containsKey(key))
                      && installed.stream()
                          .noneMatch(subjects -> subject.equals(subjects.get(key)))) {
                    users.add(key.substring(key.indexOf('.') + 1));
                  }
                });
      }
    }
    return List.copyOf(users);
  }
}
