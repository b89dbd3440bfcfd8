package io.groundwork.controller.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the program's sources, for what no list in the program knows. */
final class SourceFiles {
  private SourceFiles() {}

  /** Returns the text of the main Java files of the controller's modules and of others, by path. */
  static Map<Path, String> ofControllerAnd(String... others) {
    List<String> modules = new ArrayList<>(List.of(others));
    List.of("core", "kafka", "connect", "kubernetes", "cli")
        .forEach(each -> modules.add("controller/" + each));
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
