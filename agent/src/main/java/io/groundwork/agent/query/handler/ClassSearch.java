package io.groundwork.agent.query.handler;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Looks for classes on a class path, without loading them. */
final class ClassSearch {
  private static final String ALL_JARS = "/*";

  private ClassSearch() {}

  static Answer answer(NodeQuery.Classes query) {
    Map<String, List<String>> found = new TreeMap<>();
    try {
      for (String entry : query.classPath()) {
        boolean isAll = entry.endsWith(ALL_JARS);
        Path path = Path.of(isAll ? entry.substring(0, entry.length() - ALL_JARS.length()) : entry);
        if (isAll && !Files.isDirectory(path)) {
          return new HostAnswer.Classes(Map.of(), "not checked: " + path + " is not installed");
        }
        for (Path place : isAll ? jars(path) : List.of(path)) {
          for (String name : contained(place, query.classes())) {
            found.computeIfAbsent(name, key -> new ArrayList<>()).add(place.toString());
          }
        }
      }
    } catch (IOException | UncheckedIOException e) {
      return new Answer.Failure("the class path cannot be read: " + e.getMessage(), false);
    }
    return new HostAnswer.Classes(found, null);
  }

  private static List<Path> jars(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().matches(".*\\.(jar|JAR)")).sorted().toList();
    }
  }

  /** Returns the classes that a jar or a directory has. */
  private static List<String> contained(Path place, List<String> classes) throws IOException {
    if (!Files.isRegularFile(place)) {
      return classes.stream().filter(name -> Files.exists(place.resolve(file(name)))).toList();
    }
    try (ZipFile jar = new ZipFile(place.toFile())) {
      return classes.stream().filter(name -> jar.getEntry(file(name)) != null).toList();
    } catch (ZipException e) {
      return List.of(); // Java, too, skips a file that is no jar.
    }
  }

  private static String file(String className) {
    return className.replace('.', '/') + ".class";
  }
}
