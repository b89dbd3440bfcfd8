package io.groundwork.agent.query;

/** The names under which a Kafka cluster knows its Kafka Connect. */
public final class ConnectNames {
  /** The group of the workers. */
  public static final String GROUP = "groundwork-connect";

  /** The topic with the settings of the connectors. */
  public static final String CONFIG_TOPIC = GROUP + "-configs";

  /** The account of the workers. */
  public static final String WORKERS_ACCOUNT = "kafka-connect";

  /** Precedes the name of a connector in that of its account. */
  public static final String ACCOUNT_PREFIX = "connect-";

  private ConnectNames() {}

  /** Checks whether this is the account of the workers, or of a connector. */
  public static boolean isAccount(String name) {
    return name.equals(WORKERS_ACCOUNT) || name.startsWith(ACCOUNT_PREFIX);
  }
}
