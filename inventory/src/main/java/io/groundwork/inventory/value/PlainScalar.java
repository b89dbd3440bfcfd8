package io.groundwork.inventory.value;

import java.util.regex.Pattern;

/**
 * A value without quotes in a setting that takes any YAML. The program that gets it decides whether
 * it is a text, a number, a boolean or null.
 *
 * @param text as written
 */
public record PlainScalar(String text) {
  /** Stands for each spelling of null. */
  public static final PlainScalar NULL = new PlainScalar("null");

  /** Stands for a key or an item without a value. */
  public static final PlainScalar EMPTY = new PlainScalar("");

  private static final Pattern UNAMBIGUOUS =
      Pattern.compile(
          "null|(?i:true|yes|on|y|false|no|off|n)|0[0-7]{0,4}|-?[1-9]\\d{0,17}|-?(0|[1-9]\\d*)\\.\\d*[1-9]");

  /** Checks for null, a boolean, a file's mode, or a number that loses no digit, as 3.10 would. */
  public boolean isUnambiguous() {
    return UNAMBIGUOUS.matcher(text).matches();
  }

  @Override
  public String toString() {
    return text;
  }
}
