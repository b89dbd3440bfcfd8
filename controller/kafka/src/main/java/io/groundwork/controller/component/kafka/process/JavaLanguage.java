package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import java.util.List;

/**
 * Shields Kafka from the host's locale. In Turkish and Azerbaijani, the capital of i is not I, so
 * Kafka does not recognize its own settings and fails to start.
 *
 * <p>Other languages stay. The option would restart their clusters without need. And where a
 * language has digits of its own, Kafka has named its segment files with them.
 */
final class JavaLanguage {
  private static final String PROPERTY = "user.language";
  private static final String ENGLISH = "en";

  private JavaLanguage() {}

  /**
   * Returns the JVM options that a unit needs. One that was started with them keeps them, so that a
   * change of the locale restarts nothing.
   *
   * @param jvmOptions the user's, which may choose a language themselves
   */
  static List<String> options(Facts facts, String unit, List<String> jvmOptions) {
    if (jvmOptions.stream().anyMatch(option -> option.startsWith("-D" + PROPERTY + "="))) {
      return List.of();
    }
    boolean isAffected =
        facts.find(new FactRequest.Locales()).stream()
            .flatMap(locales -> locales.names().stream())
            .anyMatch(name -> name.matches("(tr|az|turkish)([_.@].*)?"));
    return isAffected || ENGLISH.equals(new InstalledMachine(facts).startedProperty(unit, PROPERTY))
        ? List.of("-D" + PROPERTY + "=" + ENGLISH)
        : List.of();
  }
}
