package io.groundwork.agent.condition;

import io.groundwork.agent.condition.Condition.Libraries;
import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.node.CommandRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the 64-bit libraries that the loader finds: in its cache, and in its own directories. */
final class SharedLibraries {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** A line of ldconfig -p: {@code libz.so.1 (libc6,x86-64) => /lib64/libz.so.1}. */
  private static final Pattern CACHED =
      Pattern.compile("(\\S+) \\(libc6,[^)]*64[^)]*\\) => (\\S+)");

  private static final Pattern CXX_VERSION = Pattern.compile("(?:GLIBCXX|CXXABI)_[0-9.]+");

  private SharedLibraries() {}

  static Libraries collect(ProcFiles procFiles, CommandRunner commands) {
    Map<String, String> paths = new TreeMap<>();
    try {
      Matcher line = CACHED.matcher(commands.run(LIMIT, List.of("ldconfig", "-p")).output());
      while (line.find()) {
        paths.putIfAbsent(line.group(1), line.group(2));
      }
      for (String directory : List.of("/lib64/", "/usr/lib64/")) {
        String[] names = procFiles.resolve(directory).toFile().list();
        for (String name : names == null ? new String[0] : names) {
          paths.putIfAbsent(name, directory + name);
        }
      }
      // A list without the C library itself is not the loader's.
      return paths.containsKey("libc.so.6")
          ? new Libraries(List.copyOf(paths.keySet()), cxxVersions(procFiles, paths))
          : Libraries.UNKNOWN;
    } catch (IOException e) {
      return Libraries.UNKNOWN; // Some systems have no ldconfig.
    }
  }

  private static List<String> cxxVersions(ProcFiles procFiles, Map<String, String> paths)
      throws IOException {
    String path = paths.get("libstdc++.so.6");
    if (path == null) {
      return List.of();
    }
    byte[] library = Files.readAllBytes(procFiles.resolve(path));
    Matcher version = CXX_VERSION.matcher(new String(library, StandardCharsets.ISO_8859_1));
    TreeSet<String> versions = new TreeSet<>();
    while (version.find()) {
      versions.add(version.group());
    }
    return List.copyOf(versions);
  }
}
