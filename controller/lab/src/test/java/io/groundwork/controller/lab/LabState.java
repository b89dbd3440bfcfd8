package io.groundwork.controller.lab;

import io.groundwork.controller.fixture.HostsYaml;
import java.util.Locale;

/**
 * State of the shared lab's hosts when a test begins. Each state is created once per run, for the
 * first test that needs it, and then restored from a snapshot within seconds.
 */
public enum LabState {
  /** Freshly installed operating systems. */
  BARE,

  /**
   * ZooKeeper and Kafka on all hosts, as in the lab's own inventory, and the topic {@link #TOPIC}
   * with some messages.
   */
  INSTALLED,

  /** As {@link #INSTALLED}, but with the version {@link KafkaTarballs#OLD}. */
  KAFKA_3_5,

  /**
   * Kafka 4 with a broker and a controller on each host, as in the lab's own inventory, and the
   * topic {@link #TOPIC} with some messages.
   */
  KAFKA_4,

  /**
   * Kafka 4 with the default encryption, as in {@link Lab#defaultInventory}. Its {@link #TOPIC} is
   * empty. The other states are open.
   */
  KAFKA_4_DEFAULT;

  /** Topic with three partitions and three replicas of each. */
  public static final String TOPIC = "kept";

  /** Returns the name of the state's snapshot. */
  String snapshot() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the inventory with which this state is installed. */
  public HostsYaml inventory(Lab lab) {
    return switch (this) {
      case BARE, INSTALLED -> lab.inventory();
      case KAFKA_3_5 -> KafkaTarballs.withVersion(lab.inventory(), KafkaTarballs.OLD);
      case KAFKA_4 -> lab.kafka4Inventory();
      case KAFKA_4_DEFAULT -> lab.defaultInventory();
    };
  }
}
