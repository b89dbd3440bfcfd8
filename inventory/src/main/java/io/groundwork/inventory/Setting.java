package io.groundwork.inventory;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes one setting, a component of a settings record. Its YAML key is the name in snake_case.
 * A key that is a keyword of Java gets an underscore at the end of the name.
 *
 * <p>A record component can be: String, int, long, boolean (boxed if nullable), an enum (in YAML
 * lower-case, with words joined by - or _), another record, a List or Map of these with text keys,
 * or a class with a public static {@code parse(String)} that throws IllegalArgumentException with a
 * message for the user. If the record's own constructor throws an IllegalArgumentException, it is
 * reported at the record's place in the file. Object takes any YAML for another program: a Map, a
 * List, a String for a text in quotes, or else a {@link io.groundwork.inventory.value.PlainScalar}.
 *
 * <p>A List or Map that is not set is empty, never null. A number whose key is {@code port} or ends
 * with {@code _port} must be from 1 to 65535, unless {@link #min()} and {@link #max()} are
 * stricter. The key also selects the spellings of a setting, so that they are the same everywhere:
 * {@code sha512} and {@code sha256} are digests, a number whose key ends with {@code timeout} is a
 * duration in seconds, {@code properties} take lists, and {@code _dir}, {@code _dirs}, {@code
 * directory}, {@code mount} and {@code chroot} end the keys of directories.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {

  /** One line that describes the setting, with its unit. */
  String doc();

  /** The default as written in YAML; empty for none. */
  String value() default "";

  /**
   * Whether the setting must be present. A setting that is neither required nor has a default is
   * nullable.
   */
  boolean required() default false;

  /** Whether the setting is only allowed in a host's block, such as an id. */
  boolean hostOnly() default false;

  /**
   * For an id: a host of a range such as {@code k[01-30]} gets this plus the number in its name, if
   * no other id is set. Negative if the setting must be written.
   */
  long numberedFrom() default -1;

  /** Whether the setting is a directory although its key does not say so. */
  boolean directory() default false;

  /** What other programs call the setting. Such a key is refused, with this one as the hint. */
  String[] elsewhere() default {};

  /** Words that people expect as a choice, but that are none: each as {@code WORD: hint}. */
  String[] unsupported() default {};

  /** The smallest allowed number. */
  long min() default Long.MIN_VALUE;

  /** The largest allowed number. */
  long max() default Long.MAX_VALUE;
}
