package io.groundwork.agent.diagnosis;

import java.util.List;

/**
 * The diagnosis of a service.
 *
 * @param isHealthy whether no problem is visible on this node: the unit is active and its port is
 *     open
 * @param state short description of the unit and its port; empty if neither is concerned
 * @param logText original log lines since the failure began, without times; known causes are
 *     searched here
 * @param sections the complete diagnosis for people
 */
public record Symptoms(boolean isHealthy, String state, String logText, List<Section> sections) {

  /** The state of a unit that has no file, after its name. */
  static final String NO_UNIT = "unknown to systemd";

  public Symptoms {
    sections = List.copyOf(sections);
  }

  /** Checks whether the service is not installed. */
  public boolean lacksUnit() {
    return state.contains(NO_UNIT);
  }

  /** A text with its heading. */
  public record Section(String title, String text) {}

  /** Creates symptoms for a diagnosis that failed. */
  public static Symptoms unavailable(String why) {
    return new Symptoms(false, "", "", List.of(new Section("no diagnosis", why)));
  }
}
