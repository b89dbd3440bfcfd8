package io.groundwork.controller.command.execution;

import io.groundwork.inventory.value.DataRate;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a {@link DataRate} for moving partitions, in bytes per second. */
public final class ByteRate implements ITypeConverter<Long> {
  private static final long LEAST = 100_000;

  /** The rate of moves unless the user sets one. */
  public static final long DEFAULT = new ByteRate().convert(ByteRate.THROTTLE);

  public static final String THROTTLE = "50MB/s";

  @Override
  public Long convert(String text) {
    long rate;
    try {
      rate = DataRate.parse(text).bytesPerSecond();
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
    if (rate < LEAST) {
      throw new TypeConversionException("'" + text + "' is too slow: expected at least 100kB/s");
    }
    return rate;
  }
}
