package io.groundwork.inventory;

/**
 * A text that must never be shown: {@link #toString()} returns a mask, {@link #reveal()} the text.
 *
 * @param hadByteOrderMark whether it comes from a file in UTF-8 with a byte order mark. Version 1.0
 *     took the mark for a part of the text, so hosts may have another secret than this one
 */
@ValueFormat("secret")
public record Secret(String reveal, boolean hadByteOrderMark) {

  public Secret(String reveal) {
    this(reveal, false);
  }

  /** Creates a secret from a setting; {@link Setting} describes this convention. */
  public static Secret parse(String text) {
    return new Secret(text);
  }

  @Override
  public String toString() {
    return "********";
  }
}
