package io.groundwork.controller.component.kubernetes;

import io.groundwork.inventory.ValueFormat;
import io.groundwork.inventory.value.ByteSize;

/** An amount of memory or disk space in the format of Kubernetes: 512Mi, 10Gi. */
@ValueFormat("size such as 10Gi")
public record Quantity(String text, long bytes) {
  /**
   * Parses a size in any spelling of a {@link ByteSize}.
   *
   * @throws IllegalArgumentException if the text is not a quantity
   */
  public static Quantity parse(String text) {
    ByteSize written = ByteSize.parse(text, "size");
    ByteSize size = written.unit() == 'k' ? written.in('m') : written;
    if (size.number() == 0) {
      throw new IllegalArgumentException("'" + text + "' is too small, the minimum is 1Mi");
    }
    return new Quantity(
        size.number() + "" + Character.toUpperCase(size.unit()) + "i", size.bytes());
  }

  @Override
  public String toString() {
    return text;
  }
}
