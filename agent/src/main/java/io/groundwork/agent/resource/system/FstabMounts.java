package io.groundwork.agent.resource.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and adds mounts in the text of /etc/fstab. All other lines are kept. */
public final class FstabMounts {

  /** With nofail, the system still boots if the disk is missing. */
  public static final String OPTIONS = "noatime,nofail";

  private FstabMounts() {}

  /**
   * Returns the source that is mounted on the path: a device, UUID=..., LABEL=...; null if no line
   * mounts anything there.
   */
  public static @Nullable String source(String fstab, String path) {
    return field(fstab, path, 0);
  }

  /** Returns the options of the line for the path; {@link #OPTIONS} if there is none. */
  public static String options(String fstab, String path) {
    return Objects.requireNonNullElse(field(fstab, path, 3), OPTIONS);
  }

  private static @Nullable String field(String fstab, String path, int index) {
    for (String line : fstab.split("\n", -1)) {
      List<String> words = words(line);
      if (words.size() > Math.max(1, index)
          && words.get(1).replace("\\040", " ").replaceFirst("(?<=.)/+$", "").equals(path)) {
        return words.get(index);
      }
    }
    return null;
  }

  /**
   * Returns the text with an added line.
   *
   * @param source UUID=... or LABEL=... of the file system to mount on the path
   */
  public static String with(String fstab, String source, String path, String type, String options) {
    String end = fstab.isEmpty() || fstab.endsWith("\n") ? "" : "\n";
    return fstab
        + end
        + String.join(
            "\t",
            source.replace(" ", "\\040"),
            path.replace(" ", "\\040"),
            type,
            options,
            "0",
            "0\n");
  }

  private static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    for (String word : line.strip().split("\\s+", -1)) {
      if (words.isEmpty() && word.startsWith("#")) {
        return List.of();
      }
      words.add(word);
    }
    return words;
  }
}
