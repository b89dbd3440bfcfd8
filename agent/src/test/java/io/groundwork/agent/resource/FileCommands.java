package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.FileOwners;
import io.groundwork.agent.node.SystemCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs the real programs that change files, with their paths below a temporary directory. */
final class FileCommands {
  private FileCommands() {}

  static CommandResult run(Path root, Duration limit, List<String> argv) throws IOException {
    List<String> inside = new ArrayList<>(argv);
    int paths = inside.indexOf("--") + 1;
    inside.subList(paths, inside.size()).replaceAll(path -> root + path);
    Path first = Path.of(inside.get(paths));
    if (!FileOwners.ARE_REAL && argv.get(0).equals("chown")) {
      int from =
          argv.stream()
              .filter(word -> word.startsWith("--from="))
              .mapToInt(word -> Integer.parseInt(word.replace("--from=", "")))
              .findFirst()
              .orElse(FileOwners.ANY);
      String[] ids = argv.get(paths - 2).split(":", -1);
      FileOwners.replace(first, from, Integer.parseInt(ids[0]), Integer.parseInt(ids[1]));
      return new CommandResult(0, "");
    }
    CommandResult result = new SystemCommands().run(limit, inside);
    if (!FileOwners.ARE_REAL && argv.get(0).equals("cp") && result.ok()) {
      FileOwners.copy(first, Path.of(inside.get(paths + 1)));
    }
    return result;
  }
}
