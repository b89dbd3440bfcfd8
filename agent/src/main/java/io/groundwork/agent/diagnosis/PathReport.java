package io.groundwork.agent.diagnosis;

import io.groundwork.agent.diagnosis.Symptoms.Section;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.FileSystemSpace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Reports disk space, mounts and owners of paths. */
final class PathReport {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** With less free space, a service cannot even write the files that it needs for its start. */
  private static final long FULL = 1 << 20;

  private final CommandRunner commands;
  private final NodeView view;

  PathReport(CommandRunner commands, NodeView view) {
    this.commands = commands;
    this.view = view;
  }

  /** Returns the sections about the paths; empty if there are no paths. */
  List<Section> of(List<String> paths) {
    return paths.isEmpty()
        ? List.of()
        : List.of(
            BoundedReader.readSection("disk", () -> each(paths, this::freeSpace)),
            BoundedReader.readSection("mounts", () -> each(paths, this::mount)),
            BoundedReader.readSection("owners", () -> each(paths, this::owners)));
  }

  /** Returns a line for each path on a full file system. Known causes are searched in this text. */
  String fullFileSystems(List<String> paths) {
    StringBuilder text = new StringBuilder();
    for (String path : paths) {
      try {
        text.append(fullFileSystems(path, view.space(path)));
      } catch (IOException e) {
        // The section about disk space contains the error.
      }
    }
    return text.toString();
  }

  /** Returns the line for one path; empty if there is free space. */
  String fullFileSystems(String path, FileSystemSpace space) {
    return space.size() == 0 || space.free() >= FULL
        ? ""
        : "No room in "
            + freeSpace(path, space)
            + " at "
            + BoundedReader.read(() -> mounted(path))
            + "\n";
  }

  /** Returns the mount point and the device. */
  private String mounted(String path) throws IOException {
    String found =
        commands.run(LIMIT, List.of("findmnt", "-n", "-o", "TARGET,SOURCE", "-T", path)).output();
    return found.strip().replaceAll("\\s+", ", ");
  }

  /** Describes a path. */
  private interface PathDescriber {
    String describe(String path) throws IOException;
  }

  private static String each(List<String> paths, PathDescriber pathDescriber) {
    StringBuilder text = new StringBuilder();
    for (String path : paths) {
      text.append(BoundedReader.read(() -> pathDescriber.describe(path)).stripTrailing())
          .append('\n');
    }
    return text.toString();
  }

  private String freeSpace(String path) throws IOException {
    return freeSpace(path, view.space(path));
  }

  private static String freeSpace(String path, FileSystemSpace space) {
    return path
        + ": "
        + BoundedReader.megabytes(space.free())
        + " MB free of "
        + BoundedReader.megabytes(space.size())
        + " MB";
  }

  private String mount(String path) throws IOException {
    String found =
        commands
            .run(LIMIT, List.of("findmnt", "-n", "-o", "TARGET,SOURCE,FSTYPE,OPTIONS", "-T", path))
            .output();
    return path + ": " + (found.isBlank() ? "no mount found" : found.strip());
  }

  private String owners(String path) throws IOException {
    return commands.run(LIMIT, List.of("namei", "-l", path)).output();
  }
}
