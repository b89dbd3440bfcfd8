package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The keys that a service was started with. They are a line of its unit, so other keys restart the
 * service, and the copy of the unit tells the next run how far the cluster has come.
 *
 * @param renewal the host's security.renewal when it got its key
 */
record StartedKeys(KeyStage stage, int renewal) {
  private static final String START = "Environment=GROUNDWORK_KEYS=";
  private static final String NUMBER = "([0-9]{1,10})";
  private static final String GENERATION = NUMBER + "\\." + NUMBER;
  private static final Pattern LINE =
      Pattern.compile(START + GENERATION + "(?:," + GENERATION + ")? GROUNDWORK_RENEWAL=" + NUMBER);

  /** Returns the evidence from which the keys of a service are read. */
  static String evidence(String service) {
    return ServiceStartRecord.path(service + ".service") + "#" + START;
  }

  /**
   * Reads the keys of a service that was started with encrypted connections.
   *
   * @throws InvalidInputException if the line is damaged
   */
  static StartedKeys of(Host host, Facts facts, String service) {
    FileFact file = facts.files().get(evidence(service));
    if (file == null || file.content().isBlank()) {
      return new StartedKeys(KeyStage.DIRECT, SecuritySettings.of(host).renewal());
    }
    Matcher line = LINE.matcher(file.content().strip());
    if (!line.matches()) {
      throw new InvalidInputException(
          host.name() + ": " + ServiceStartRecord.path(service + ".service"),
          "its line GROUNDWORK_KEYS is damaged, or a later version of Groundwork wrote it",
          "Use the version that last changed the cluster, or copy the line from another member.");
    }
    KeyGeneration former = line.group(3) == null ? null : generation(line, 3);
    return new StartedKeys(
        new KeyStage(generation(line, 1), former), Integer.parseInt(line.group(5)));
  }

  private static KeyGeneration generation(Matcher line, int group) {
    return new KeyGeneration(
        Integer.parseInt(line.group(group)), Integer.parseInt(line.group(group + 1)));
  }

  /** Returns the line of the unit. */
  String line() {
    return START
        + stage.accepted().stream().map(KeyGeneration::text).collect(Collectors.joining(","))
        + " GROUNDWORK_RENEWAL="
        + renewal;
  }

  /** Returns the facts of a host as they are once the service has started with these keys. */
  Facts in(Facts facts, String service) {
    return facts.with(
        evidence(service), new FileFact("file", 0, 0, "root", line(), List.of(), true));
  }
}
