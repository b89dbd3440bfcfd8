package io.groundwork.controller.runtime;

import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The description of a runtime, stored next to its archives. A bundle is added after its archive is
 * complete.
 */
final class RuntimeRecord {
  static final String FILE = "runtime.properties";
  private final Path directory;
  private final Properties fields = new Properties();

  /** Reads the record in a directory. It is empty if there is none. */
  RuntimeRecord(Path directory) throws IOException {
    this.directory = directory;
    try (Reader in = Files.newBufferedReader(directory.resolve(FILE))) {
      fields.load(in);
    } catch (NoSuchFileException e) {
      // The runtime is not built yet.
    }
  }

  /** Returns the agent or the probe; null if it is not built. */
  @Nullable Bundle bundle(String kind) {
    String sha256 = fields.getProperty(kind + ".sha256");
    return sha256 == null
        ? null
        : new Bundle(
            kind,
            get(kind + ".digest"),
            directory.resolve(kind + BundlePacker.ENDING),
            sha256,
            Long.parseLong(get(kind + ".size")),
            Long.parseLong(get(kind + ".unpacked")));
  }

  String get(String key) {
    return fields.getProperty(key, "");
  }

  RuntimeRecord set(String key, String value) {
    fields.setProperty(key, value);
    return this;
  }

  /** Adds a bundle and replaces the file in one step, because other runs read it without a lock. */
  void write(Bundle bundle) throws IOException {
    set(bundle.kind() + ".digest", bundle.digest());
    set(bundle.kind() + ".sha256", bundle.sha256());
    set(bundle.kind() + ".size", Long.toString(bundle.size()));
    set(bundle.kind() + ".unpacked", Long.toString(bundle.unpacked()));
    Path next = directory.resolve(FILE + ".new");
    try (Writer out = Files.newBufferedWriter(next)) {
      fields.store(out, null);
    }
    Files.move(next, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }
}
