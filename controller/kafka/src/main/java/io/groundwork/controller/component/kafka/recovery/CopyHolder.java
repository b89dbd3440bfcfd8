package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.inventory.Host;
import java.util.List;

/**
 * A process that keeps a copy of the metadata.
 *
 * @param component the one that installs and starts it
 * @param directories its data directories. The last one has the log
 */
public record CopyHolder(Host host, String component, int id, List<String> directories) {

  public String name() {
    return host.name();
  }

  public String unit() {
    return component + ".service";
  }

  String logDirectory() {
    return directories.get(directories.size() - 1);
  }

  @Override
  public String toString() {
    return component + " " + id + " on " + name();
  }
}
