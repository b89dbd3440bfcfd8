package io.groundwork.controller.component;

import io.groundwork.agent.facts.Facts;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;

/**
 * A component with settings that decide what {@code remove}, {@code reset} and {@code rebuild} act
 * on. The hosts record the listed values, and these commands compare the inventory with that
 * record. What a host's own files show counts more, and also protects hosts that have no record.
 */
public interface InstalledValues extends Component {
  /** Returns the data directories that were last in use; empty if no file shows them. */
  default List<String> installedDirectories(Facts facts) {
    return List.of();
  }

  /** Returns the component's settings that list these directories, as YAML without braces. */
  default String directorySettings(List<String> directories, Facts facts) {
    return "data_dir: " + String.join(", ", directories);
  }

  /** Returns further such settings of a host with the component, by their name in the inventory. */
  default Map<String, String> listedSettings(Host host) {
    return Map.of();
  }

  /** Checks whether a reset depends on one of them, and not only a removal or a rebuild. */
  default boolean decidesReset(String setting) {
    return true;
  }

  /** Returns those of them that the host's files show, and {@code id} if they show that. */
  default Map<String, String> installedSettings(Facts facts) {
    return Map.of();
  }
}
