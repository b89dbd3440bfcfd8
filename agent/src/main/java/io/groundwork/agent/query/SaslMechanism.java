package io.groundwork.agent.query;

/** How a client proves its password. Groundwork and Kafka Connect always use the first. */
public enum SaslMechanism {
  SCRAM_SHA_512,
  SCRAM_SHA_256,
  PLAIN;

  /** Returns Kafka's name for it. */
  public String text() {
    return name().replace('_', '-');
  }
}
