package io.groundwork.controller.component.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** A file that pods get from a ConfigMap. */
public record ConfigFile(String name, String text) {
  /** Returns a file that is part of the program, such as a start script. */
  public static ConfigFile ofProgram(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " of " + owner + " is missing from the program");
      }
      return new ConfigFile(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(name + " of " + owner + " cannot be read", e);
    }
  }

  /** Returns the script with which a start script checks the pod's volume. */
  public static ConfigFile ofVolumeCheck() {
    return ofProgram(ConfigFile.class, "volume.sh");
  }

  /** Returns the text, indented for a YAML block below a key of {@code data}. */
  public String indented() {
    return text.lines()
        .map(line -> line.isEmpty() ? "" : "    " + line)
        .collect(Collectors.joining("\n"));
  }
}
