package io.groundwork.controller.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the program's sources, for what no list in the program knows. */
final class SourceFiles {
  private SourceFiles() {}

  /** Returns the text of the modules' main Java files, by path. */
  static Map<Path, String> of(String... modules) {
    Map<Path, String> sources = new TreeMap<>();
    for (String module : modules) {
      try (Stream<Path> files = Files.walk(Page.ROOT.resolve(module).resolve("src/main/java"))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          sources.put(file, Files.readString(file));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return sources;
  }
}
