package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.node.NodeView.PathStatus;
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
 * @param number of the host's key; it rises when the host is rebuilt or removed
 * @param readsList whether the service refuses the keys that {@link RefusedKeys} lists
 */
record StartedKeys(KeyStage stage, int renewal, int number, boolean readsList) {
  private static final String START = "Environment=GROUNDWORK_KEYS=";
  private static final String KEY = " GROUNDWORK_KEY=";
  private static final String LIST = " GROUNDWORK_REFUSED_KEYS=1";
  private static final String NUMBER = "([0-9]{1,10})";
  private static final String GENERATION = NUMBER + "\\." + NUMBER;
  private static final Pattern LINE =
      Pattern.compile(
          START
              + GENERATION
              + "(?:,"
              + GENERATION
              + ")? GROUNDWORK_RENEWAL="
              + NUMBER
              + "(?:"
              + KEY
              + NUMBER
              + ")?("
              + LIST
              + ")?");

  /** Requests the line from which the keys of a service are read. */
  static FileLines request(String service) {
    return new FileLines(ServiceStartRecord.path(service + ".service"), START);
  }

  /**
   * Reads the keys of a service that was started with encrypted connections.
   *
   * @throws InvalidInputException if the line is damaged
   */
  static StartedKeys of(Host host, Facts facts, String service) {
    String text = facts.text(request(service)).orElse("");
    if (text.isBlank()) {
      return new StartedKeys(KeyStage.DIRECT, SecuritySettings.of(host).renewal(), 1, false);
    }
    Matcher line = LINE.matcher(text.strip());
    if (!line.matches()) {
      throw new InvalidInputException(
          host.name() + ": " + ServiceStartRecord.path(service + ".service"),
          "its line GROUNDWORK_KEYS is damaged, or a later version of Groundwork wrote it",
          "Use the version that last changed the cluster, or copy the line from another member.");
    }
    KeyGeneration former = line.group(3) == null ? null : generation(line, 3);
    return new StartedKeys(
        new KeyStage(generation(line, 1), former),
        Integer.parseInt(line.group(5)),
        line.group(6) == null ? 1 : Integer.parseInt(line.group(6)),
        line.group(7) != null);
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
        + renewal
        + (number > 1 ? KEY + number : "")
        + (readsList ? LIST : "");
  }

  /** Returns the facts of a host as they are once the service has started with these keys. */
  Facts in(Facts facts, String service) {
    return withText(facts, request(service), line());
  }

  /** Returns facts with another answer to a request. */
  static Facts withText(Facts facts, FileLines request, String text) {
    FileFact file = new FileFact(PathStatus.Kind.FILE, 0, 0, "root", List.of(), true);
    return facts.with(request, new Fact.FileText(file, text));
  }
}
