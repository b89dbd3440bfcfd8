package io.groundwork.controller.component.kafka.process;

/**
 * The class that names the user of a request. A broker writes that name with it into each request
 * that it forwards, so a controller needs the same class to read it.
 */
public final class PrincipalBuilder {
  /** The property that names the class. */
  public static final String SETTING = "principal.builder.class";

  /** The class that Kafka uses without the property. */
  public static final String DEFAULT =
      "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";

  private PrincipalBuilder() {}

  /** Checks whether a value of the property names a class that is not Kafka's own. */
  public static boolean isPlugIn(String value) {
    return !value.isBlank() && !value.strip().startsWith("org.apache.kafka.");
  }
}
