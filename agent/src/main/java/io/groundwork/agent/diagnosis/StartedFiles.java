package io.groundwork.agent.diagnosis;

import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the files of a service with the copies that its unit has made at its last start. */
public record StartedFiles(Path root, String unit) {
  private static final Pattern COPIED = Pattern.compile("/bin/cp --parents (.*) \\S+");
  private static final Pattern PROGRAM =
      Pattern.compile("(?<=ExecStart=)/\\S+|/opt/[^\\s:\"]+/libs?(?=/\\*)");

  /** Checks whether a running service reads a file again by itself, as the JMX agent does. */
  public static boolean isReloaded(String path) {
    return path.matches("/etc/[^/]+/metrics\\.yaml");
  }

  /** Returns the files that differ, and the programs that are gone; none without a record. */
  List<String> changed() throws IOException {
    ProcFiles files = new ProcFiles(root);
    String record = RecordStore.started(unit);
    String started = files.text(record + "/etc/systemd/system/" + unit);
    List<String> changed = new ArrayList<>();
    Matcher copied = COPIED.matcher(started);
    for (String input : copied.find() ? ProcFiles.words(copied.group(1)) : List.<String>of()) {
      Path copy = files.resolve(record + input);
      Path present = files.resolve(input);
      if (!isReloaded(input)
          && Files.exists(copy)
          && (!Files.isRegularFile(present) || Files.mismatch(present, copy) >= 0)) {
        changed.add(input);
      }
    }
    PROGRAM
        .matcher(started)
        .results()
        .map(MatchResult::group)
        .filter(path -> !Files.exists(files.resolve(path)))
        .forEach(changed::add);
    return changed;
  }
}
