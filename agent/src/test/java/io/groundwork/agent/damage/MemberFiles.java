package io.groundwork.agent.damage;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.Segments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Writes, damages and searches the files of a member's data directory. */
record MemberFiles(Path directory) {
  enum Harm {
    EMPTY,
    ZERO,
    CUT,
    FLIP
  }

  void write(String name, String text) throws IOException {
    write(name, text.getBytes(StandardCharsets.ISO_8859_1));
  }

  void write(String name, byte[]... pieces) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(pieces).mapToInt(p -> p.length).sum());
    Arrays.stream(pieces).forEach(all::put);
    Files.createDirectories(directory.resolve(name).getParent());
    Files.write(directory.resolve(name), all.array());
  }

  void harm(String name, Harm harm) throws IOException {
    byte[] bytes = Files.readAllBytes(directory.resolve(name));
    int middle = bytes.length / 2;
    switch (harm) {
      case EMPTY -> bytes = new byte[0];
      case ZERO -> Arrays.fill(bytes, (byte) 0);
      case CUT -> bytes = Arrays.copyOf(bytes, middle + 1);
      case FLIP -> bytes[bytes.length - 20] ^= 1;
    }
    write(name, bytes);
  }

  DamagedFiles search(String role, Segments segments, int millis) {
    return (DamagedFiles)
        DamagedFileSearch.answer(
            new DamagedFiles.Query(
                role + ".service", List.of(directory.toString()), segments, millis),
            new LiveView());
  }

  /** Returns each damaged file as "NAME: PARTS". */
  List<String> found(String role, Segments segments) {
    return search(role, segments, 60_000).files().stream()
        .map(file ->
            directory.relativize(Path.of(file.path()))
                + ": "
                + String.join(" ", file.parts().stream().map(DamagedFiles.Part::name).toList()))
        .toList();
  }

  /** Returns a record batch with these bytes in the place of its records. */
  static byte[] batch(boolean isControl, String records) {
    ByteBuffer batch = ByteBuffer.allocate(61 + records.length());
    batch.putInt(8, batch.limit() - 12).put(16, (byte) 2).put(22, (byte) (isControl ? 0x20 : 0));
    batch.put(61, records.getBytes(StandardCharsets.ISO_8859_1));
    CRC32C checksum = new CRC32C();
    checksum.update(batch.array(), 21, batch.limit() - 21);
    return batch.putInt(17, (int) checksum.getValue()).array();
  }
}
