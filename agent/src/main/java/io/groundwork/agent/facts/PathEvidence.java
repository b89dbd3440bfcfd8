package io.groundwork.agent.facts;

import static io.groundwork.agent.facts.UnreadablePath.pathOf;

import io.groundwork.agent.data.DataEvidence;
import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Reads the files and directories that components requested. */
final class PathEvidence {
  private static final int MOST_CONTENT = 4096;
  private static final int MOST_NAMES = 100;
  private static final int MOST_READ = 1 << 20;
  private static final String LINES = "#";
  private static final String EVERY = "/*/";
  private static final String ALL = "/*";
  private static final Duration PROGRAM_LIMIT = Duration.ofSeconds(30);

  private final Path root;
  private final NodeView view;
  private final CommandRunner commands;

  /** By path; null if it is no file. Each is read once, however many words are requested. */
  private final Map<String, @Nullable FileLines> readFiles =
      Collections.synchronizedMap(new HashMap<>());

  PathEvidence(Path root, NodeView view, CommandRunner commands) {
    this.root = root;
    this.view = view;
    this.commands = commands;
  }

  /** The requested paths that exist, and those of which that is unknown. */
  record Paths(Map<String, Facts.FileFact> existing, List<UnreadablePath> unreadable) {}

  /**
   * @param limit after which a file system counts as hanging
   */
  Paths of(List<String> requests, Duration limit) throws IOException {
    Map<String, Facts.FileFact> facts = new TreeMap<>();
    Map<String, Callable<Map<String, Facts.FileFact>>> reads = new LinkedHashMap<>();
    for (String request : requests) {
      if (request.contains("/") && !request.endsWith(Facts.FileFact.VERSION)) {
        reads.put(request, () -> readPath(request));
      } else {
        // Programs have their own time limits.
        read(request, facts);
      }
    }
    TimedReads<Map<String, Facts.FileFact>> results = new TimedReads<>(reads, limit);
    Map<String, UnreadablePath> unreadable = new TreeMap<>();
    for (String request : reads.keySet()) {
      try {
        results
            .result(request)
            .ifPresentOrElse(
                facts::putAll,
                () ->
                    unreadable.put(
                        pathOf(request), UnreadablePath.hanging(pathOf(request), limit)));
      } catch (IOException e) {
        unreadable.put(pathOf(request), UnreadablePath.of(pathOf(request), e));
      }
    }
    return new Paths(facts, List.copyOf(unreadable.values()));
  }

  private Map<String, Facts.FileFact> readPath(String request) throws IOException {
    if (DataEvidence.isRequest(request) || ReadAccess.isRequest(request)) {
      // Their answers take an error for a missing file. The dot follows a link.
      var unused = view.stat(pathOf(request) + "/.");
    }
    Map<String, Facts.FileFact> facts = new HashMap<>();
    read(request, facts);
    return facts;
  }

  private void read(String requestedPath, Map<String, Facts.FileFact> facts) throws IOException {
    if (ReadAccess.isRequest(requestedPath)) {
      Facts.FileFact access = ReadAccess.answer(requestedPath, root, view);
      if (access != null) {
        facts.put(requestedPath, access);
      }
      return;
    }
    if (MacAddress.isRequest(requestedPath)) {
      facts.put(requestedPath, MacAddress.answer(requestedPath));
      return;
    }
    if (requestedPath.startsWith(OwnNames.FROM_FILES)) {
      String hostname = new ProcFiles(root).text("/proc/sys/kernel/hostname");
      facts.put(OwnNames.FROM_FILES, OwnNames.answer(requestedPath, hostname, view, commands));
      return;
    }
    if (requestedPath.equals(Facts.SERVICE_LOCALES)) {
      facts.put(requestedPath, ServiceLocales.of(new ProcFiles(root), commands));
      return;
    }
    if (DataEvidence.isRequest(requestedPath)) {
      DataEvidence data = DataEvidence.answer(requestedPath, view);
      facts.put(
          requestedPath,
          new Facts.FileFact("other", 0, 0, "", data.content(), data.entries(), false));
      return;
    }
    if (requestedPath.equals(Facts.DISK_CONTENTS)) {
      String text = DiskContent.text(view.diskContents());
      facts.put(requestedPath, new Facts.FileFact("other", 0, 0, "", text, List.of(), false));
      return;
    }
    if (requestedPath.endsWith(Facts.FileFact.VERSION)) {
      version(requestedPath, facts);
      return;
    }
    int some = requestedPath.indexOf(LINES);
    if (some >= 0) {
      String word = requestedPath.substring(some);
      for (String path : expandFiles(requestedPath.substring(0, some))) {
        lines(path + word, path, word.substring(LINES.length()), facts);
      }
      return;
    }
    for (String path : expandDirectories(requestedPath)) {
      PathStatus pathStatus = view.stat(path);
      if (pathStatus != null) {
        facts.put(path, fact(path, pathStatus));
      }
    }
  }

  /** Runs a program, if it exists. Its output is the content, also if that is an error message. */
  private void version(String requestedPath, Map<String, Facts.FileFact> to) throws IOException {
    String path = requestedPath.substring(0, requestedPath.lastIndexOf(' '));
    PathStatus pathStatus = view.stat(path);
    if (pathStatus == null) {
      return;
    }
    String output;
    try {
      output = commands.run(PROGRAM_LIMIT, List.of(path, Facts.FileFact.VERSION.strip())).output();
    } catch (IOException e) {
      output = e.toString();
    }
    to.put(
        requestedPath,
        fact(path, pathStatus).with(output.substring(0, Math.min(MOST_CONTENT, output.length()))));
  }

  /** Reads only the lines of a file that begin with a word, since others may contain secrets. */
  private void lines(String requestedPath, String path, String word, Map<String, Facts.FileFact> to)
      throws IOException {
    if (!readFiles.containsKey(path)) {
      readFiles.put(path, readText(path));
    }
    FileLines file = readFiles.get(path);
    if (file != null) {
      to.put(requestedPath, file.fact().with(file.linesBeginning(word)));
    }
  }

  private @Nullable FileLines readText(String path) throws IOException {
    PathStatus pathStatus = view.stat(path);
    if (pathStatus == null || !pathStatus.isFile()) {
      return null;
    }
    return new FileLines(
        new Facts.FileFact(
            "file",
            pathStatus.uid(),
            pathStatus.gid(),
            owner(pathStatus),
            "",
            List.of(),
            view.isWritable(path)),
        new String(view.read(path, MOST_READ), StandardCharsets.UTF_8).lines().toList());
  }

  /**
   * A file of which lines are requested.
   *
   * @param fact without content
   */
  private record FileLines(Facts.FileFact fact, List<String> lines) {
    String linesBeginning(String word) {
      StringJoiner found = new StringJoiner("\n");
      for (String line : lines) {
        if (line.startsWith(word)) {
          found.add(line);
        }
      }
      return found.toString();
    }
  }

  /**
   * Expands a star in place of the file name to all names in the directory; if there are too many,
   * to the last ones.
   */
  private List<String> expandFiles(String path) throws IOException {
    if (!path.endsWith(ALL)) {
      return List.of(path);
    }
    String directory = path.substring(0, path.length() - ALL.length());
    PathStatus pathStatus = view.stat(directory);
    if (pathStatus == null || !pathStatus.isDirectory()) {
      return List.of();
    }
    List<String> names = view.list(directory);
    return names.subList(Math.max(0, names.size() - MOST_NAMES), names.size()).stream()
        .map(name -> directory + "/" + name)
        .toList();
  }

  private String owner(PathStatus pathStatus) throws IOException {
    Account owner = view.user(pathStatus.uid());
    return owner == null ? "" : owner.name();
  }

  /** Expands a star in place of a directory name to all names in its parent. */
  private List<String> expandDirectories(String requestedPath) throws IOException {
    int star = requestedPath.indexOf(EVERY);
    if (star < 0) {
      return List.of(requestedPath);
    }
    String directory = requestedPath.substring(0, star);
    PathStatus pathStatus = view.stat(directory);
    if (pathStatus == null || !pathStatus.isDirectory()) {
      return List.of();
    }
    List<String> names = view.list(directory);
    return names.subList(0, Math.min(MOST_NAMES, names.size())).stream()
        .map(name -> directory + "/" + name + requestedPath.substring(star + EVERY.length() - 1))
        .toList();
  }

  private Facts.FileFact fact(String path, PathStatus pathStatus) throws IOException {
    String content = "";
    List<String> entries = List.of();
    if (pathStatus.isFile() && pathStatus.size() <= MOST_CONTENT) {
      content = new String(view.read(path, MOST_CONTENT), StandardCharsets.UTF_8);
    } else if (pathStatus.isLink()) {
      content = target(path);
    } else if (pathStatus.isDirectory()) {
      List<String> names = view.list(path);
      entries = names.subList(0, Math.min(MOST_NAMES, names.size()));
    }
    if (path.startsWith("/dev/")) {
      BlockDevice device = view.blockDevice(path);
      content = device == null ? "" : device.text();
    }
    String type =
        switch (pathStatus.kind()) {
          case FILE -> "file";
          case DIRECTORY -> "directory";
          case LINK -> "link";
          case OTHER -> "other";
        };
    return new Facts.FileFact(
        type,
        pathStatus.uid(),
        pathStatus.gid(),
        owner(pathStatus),
        content,
        List.copyOf(entries),
        view.isWritable(path));
  }

  /** Returns the real path that a link leads to; empty if it leads nowhere. */
  private String target(String link) {
    try {
      return Path.of("/")
          .resolve(root.toRealPath().relativize(root.resolve(link.substring(1)).toRealPath()))
          .toString();
    } catch (IOException e) {
      return "";
    }
  }
}
