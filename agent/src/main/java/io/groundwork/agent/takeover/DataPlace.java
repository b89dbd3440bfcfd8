package io.groundwork.agent.takeover;

/**
 * A data directory before and after a take-over.
 *
 * @param property that names it in the former configuration, for example log.dirs
 * @param former its path in the former installation
 * @param wanted its path in the inventory; the same as {@code former} unless it moves
 */
public record DataPlace(String property, String former, String wanted) {
  /** Checks whether ZooKeeper, not Kafka, keeps its data there. */
  public boolean isOfZooKeeper() {
    return property.equals("dataDir") || property.equals("dataLogDir");
  }

  public boolean moves() {
    return !former.equals(wanted);
  }
}
