package io.groundwork.agent.former;

import io.groundwork.agent.facts.HexAddress;
import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.HostAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Answers the queries about another installation's files and clients. */
public final class FormerQueries {
  private static final int JAR_PART = 512 << 10;
  private static final String ESTABLISHED = "01";

  private final MachineFiles files;

  /** Creates a handler whose paths are all below a directory, which is / outside of tests. */
  public FormerQueries(Path root) {
    this.files = new MachineFiles(root);
  }

  public Answer answer(FormerQuery<?> query) {
    try {
      if (query instanceof FormerQuery.Paths paths) {
        return paths(paths);
      }
      return query instanceof FormerQuery.Jar jar
          ? part(jar)
          : clients((FormerQuery.Clients) query);
    } catch (IOException e) {
      return new Answer.Failure(e.toString(), false);
    }
  }

  private Answer paths(FormerQuery.Paths query) throws IOException {
    Map<String, String> real = new TreeMap<>();
    List<String> taken = new ArrayList<>();
    for (String path : query.paths()) {
      if (files.exists(path)) {
        real.put(path, files.real(path));
        if (!Files.isDirectory(files.at(path)) || !files.children(path).isEmpty()) {
          taken.add(path);
        }
      }
    }
    return new HostAnswer.Paths(real, taken);
  }

  private Answer part(FormerQuery.Jar query) throws IOException {
    if (!files.real(query.path()).endsWith(".jar")) {
      return new Answer.Failure(query.path() + " is not a jar", true);
    }
    try (InputStream in = Files.newInputStream(files.at(query.path()))) {
      in.skipNBytes(query.offset());
      return new Answer.Text(Base64.getEncoder().encodeToString(in.readNBytes(JAR_PART)));
    }
  }

  private Answer clients(FormerQuery.Clients query) throws IOException {
    Set<String> addresses = new TreeSet<>();
    for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
      for (String line : files.proc().lines(table)) {
        List<String> words = ProcFiles.words(line);
        if (words.size() > 3
            && words.get(3).equals(ESTABLISHED)
            && Integer.parseInt(words.get(1).replaceFirst(".*:", ""), 16) == query.port()) {
          addresses.add(HexAddress.hostOrder(words.get(2).replaceFirst(":.*", "")));
        }
      }
    }
    return new Answer.Text(String.join("\n", addresses));
  }
}
