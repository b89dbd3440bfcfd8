package io.groundwork.agent.query;

import java.util.Locale;

/**
 * An ACL that allows or denies a user an operation in a Kafka cluster.
 *
 * @param operation as Kafka calls it: READ
 * @param type of the thing that the user may read: TOPIC
 * @param name of the thing; a star at the end stands for any further characters
 */
public record KafkaAcl(String user, String operation, String type, String name, boolean isDenied) {
  private static final String MAY = " may ";
  private static final String DENIED = ", denied";

  /** Creates an ACL that allows the operation. */
  public KafkaAcl(String user, String operation, String type, String name) {
    this(user, operation, type, name, false);
  }

  /** Returns the ACL that denies the same. It wins over every ACL that allows it. */
  public KafkaAcl denied() {
    return new KafkaAcl(user, operation, type, name, true);
  }

  /** Parses the text of an ACL. */
  public static KafkaAcl parse(String text) {
    if (text.endsWith(DENIED)) {
      return parse(text.substring(0, text.length() - DENIED.length())).denied();
    }
    String[] parts = text.split(MAY, 2);
    String[] words = parts[1].split(" ", 3);
    return new KafkaAcl(parts[0], words[0], words[1].toUpperCase(Locale.ROOT), words[2]);
  }

  /** Describes the ACL: {@code orders may READ topic orders-*}. */
  public String text() {
    String allowed = user + MAY + operation + " " + type.toLowerCase(Locale.ROOT) + " " + name;
    return isDenied ? allowed + DENIED : allowed;
  }

  /** Returns the user of an ACL in its text form, and any other text as it is. */
  public static String holder(String text) {
    return text.split(MAY, 2)[0];
  }
}
