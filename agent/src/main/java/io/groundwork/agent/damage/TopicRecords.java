package io.groundwork.agent.damage;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds a topic's id in a broker's own copy of the metadata, which needs no running cluster. */
final class TopicRecords {
  private static final int ID_BYTES = 16;
  private static final int CHUNK = 1 << 20;

  private TopicRecords() {}

  /** Returns the id in the last TopicRecord with this name; nothing if it is not found in time. */
  static Optional<String> newestId(DataFiles files, String log, List<String> names, String topic)
      throws IOException {
    // Segments come before snapshots, because a segment may go on after the newest snapshot.
    List<String> newestFirst =
        names.stream()
            .filter(name -> name.endsWith(".log") || name.endsWith(".checkpoint"))
            .sorted(
                Comparator.comparing((String name) -> name.endsWith(".log"))
                    .thenComparing(Comparator.naturalOrder())
                    .reversed())
            .toList();
    try {
      for (String name : newestFirst) {
        String path = log + "/" + name;
        Optional<String> id = last(files.open(path, Math.max(0, files.size(path))), start(topic));
        if (id.isPresent()) {
          return id;
        }
      }
    } catch (InterruptedIOException | NoSuchFileException e) {
      return Optional.empty();
    }
    return Optional.empty();
  }

  /** Returns the bytes before the id: frame 1, record type 2, version 0, and the compact name. */
  private static String start(String topic) {
    int length = topic.length() + 1;
    String varint = length < 0x80 ? String.valueOf((char) length) : (char) length + "\1";
    return "\1\2\0" + varint + topic;
  }

  private static Optional<String> last(InputStream in, String start) throws IOException {
    int whole = start.length() + ID_BYTES;
    Optional<String> id = Optional.empty();
    String window = "";
    for (byte[] read = in.readNBytes(CHUNK); read.length > 0; read = in.readNBytes(CHUNK)) {
      window =
          window.substring(Math.max(0, window.length() - whole))
              + new String(read, StandardCharsets.ISO_8859_1);
      int at = window.lastIndexOf(start, window.length() - whole);
      if (at >= 0) {
        byte[] bytes =
            window.substring(at + start.length(), at + whole).getBytes(StandardCharsets.ISO_8859_1);
        id = Optional.of(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
      }
    }
    return id;
  }
}
