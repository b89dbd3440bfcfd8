package io.groundwork.probe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.SnappyOutputStream;

/** Reads what ZooKeeper's own library has compressed. */
class SnappyStreamTest {
  private static byte[] noiseWithRepetitions(int size) {
    Random random = new Random(1);
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    for (int at = 1; at < size - 100; at += random.nextInt(400)) {
      int distance = 1 + random.nextInt(Math.min(at, 1 << random.nextInt(14)));
      for (int left = random.nextInt(100); left > 0; left--, at++) {
        bytes[at] = bytes[at - distance];
      }
    }
    return bytes;
  }

  private static byte[] compress(byte[] plain) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (var out = new SnappyOutputStream(packed)) {
      out.write(plain);
    }
    return packed.toByteArray();
  }

  private static byte[] read(byte[] packed) throws IOException {
    return new SnappyStream(new ByteArrayInputStream(packed)).readAllBytes();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 32_768, 300_000})
  void theBytesComeBack(int size) throws IOException {
    byte[] plain = noiseWithRepetitions(size);

    assertThat(read(compress(plain))).isEqualTo(plain);
  }

  @Test
  void aFlippedByteIsAnInputErrorOrLeftToTheSnapshotsChecksum() throws IOException {
    byte[] packed = compress(noiseWithRepetitions(2000));
    for (int i = 0; i < packed.length; i++) {
      byte[] damaged = packed.clone();
      damaged[i] = (byte) ~damaged[i];
      try {
        assertThat(read(damaged)).hasSizeLessThanOrEqualTo(2000);
      } catch (IOException e) {
        assertThat(e).hasMessageContaining("damaged");
      }
    }
  }
}
