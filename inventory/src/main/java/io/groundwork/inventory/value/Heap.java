package io.groundwork.inventory.value;

import io.groundwork.inventory.ValueFormat;
import java.util.Locale;

/**
 * A Java heap size, in any spelling of a {@link ByteSize}.
 *
 * @param bytes its size
 * @param jvm in the format of java's options -Xms and -Xmx
 */
@ValueFormat("size such as 512m or 2g")
public record Heap(long bytes, String jvm) {
  /** Smallest size with which a current JVM can start a service. */
  private static final long SMALLEST = 16L << 20;

  /**
   * Parses a size. Java's own spelling stays as it is, so that the units of services do not change.
   *
   * @throws IllegalArgumentException if the text is not a size
   */
  public static Heap parse(String text) {
    if (text.contains("-Xm")) {
      throw new IllegalArgumentException(
          "'" + text + "' is an option of Java, expected only the size, such as 512m");
    }
    ByteSize size = ByteSize.parse(text, "heap size");
    if (size.bytes() < SMALLEST) {
      throw new IllegalArgumentException(
          "'" + text + "' is too small for a heap, the minimum is 16m");
    }
    String written = text.toLowerCase(Locale.ROOT);
    return new Heap(
        size.bytes(), written.matches("\\d+[kmg]") ? written : size.number() + "" + size.unit());
  }

  @Override
  public String toString() {
    return jvm;
  }
}
