package io.groundwork.agent.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The number of the format in which Groundwork stores records on nodes, run logs, saved plans and
 * the authority's folder. A log has it in its first line. A folder has it in the file {@value
 * #FILE}, and has format 1 without that file.
 *
 * @param number {@link #UNKNOWN} if the file holds something else than a number
 */
public record StoredFormat(long number) {
  /** The format that this version writes. It reads all earlier ones, too. */
  public static final int CURRENT = 1;

  /** The name of the file with the format of a folder. */
  public static final String FILE = "format";

  private static final long UNKNOWN = Long.MAX_VALUE;

  /** Reads the format of a folder, which need not exist. */
  public static StoredFormat of(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    if (!Files.exists(file)) {
      return new StoredFormat(1);
    }
    return parse(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).strip());
  }

  /** Reads the number of a format. */
  public static StoredFormat parse(String text) {
    return new StoredFormat(text.matches("[0-9]{1,9}") ? Long.parseLong(text) : UNKNOWN);
  }

  /** Returns whether this version cannot read the format. */
  public boolean isNewer() {
    return number > CURRENT;
  }

  /** Says why data in a newer format are not read. */
  public String refusal() {
    return refusal(CURRENT);
  }

  /** Says why a record with its own numbering is not read. */
  public String refusal(int newest) {
    return (number == UNKNOWN ? "it has an unknown format" : "it has format " + number)
        + ", and this version of Groundwork reads up to format "
        + newest;
  }
}
