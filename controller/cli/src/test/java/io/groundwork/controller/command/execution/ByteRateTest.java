package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class ByteRateTest {

  @ParameterizedTest
  @CsvSource({
    "50MB/s,50000000",
    "1.5GB/s,1500000000",
    "64MiB,67108864",
    "200 kb/s,200000",
    "100mb/s,100000000",
    "1048576B/s,1048576",
    "1GiB/s,1073741824"
  })
  void ratesAreParsed(String text, long bytes) {
    assertThat(new ByteRate().convert(text)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "50", "MB/s", "-1MB/s", "5MB/min", "1e9", "9999999999GB/s", "5 TB/s"})
  void invalidRatesAreRejected(String text) {
    assertThatThrownBy(() -> new ByteRate().convert(text))
        .isInstanceOf(TypeConversionException.class)
        .hasMessageContaining("is not a valid rate");
  }

  @ParameterizedTest
  @CsvSource({
    "100Mb/s,100MB/s,12.5MB/s",
    "1Gb,1GB/s,0.125GB/s",
    "8Mib/s,8MiB/s,1MiB/s",
    "800b/s,800B/s,100B/s"
  })
  void bitsOrBytesAreRefusedWithBothReadings(String text, String bytes, String bits) {
    assertThatThrownBy(() -> new ByteRate().convert(text))
        .hasMessageContaining("write " + bytes + " for bytes, or " + bits + " for bits");
  }

  @Test
  void veryLowRatesAreRejected() {
    assertThatThrownBy(() -> new ByteRate().convert("10kB/s")).hasMessageContaining("too slow");
  }
}
