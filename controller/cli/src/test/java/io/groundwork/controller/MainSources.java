package io.groundwork.controller;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The texts of the main code and its templates, for rules that class files cannot show. */
final class MainSources {
  static final Map<Path, String> ALL = read();

  private MainSources() {}

  private static Map<Path, String> read() {
    Map<Path, String> sources = new HashMap<>();
    for (String module :
        "inventory agent agent/probe controller/core controller/kafka controller/connect controller/kubernetes controller/cli"
            .split(" ", -1)) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*[.](java|jte)")).toList()) {
          sources.put(file, Files.readString(file));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return Map.copyOf(sources);
  }
}
