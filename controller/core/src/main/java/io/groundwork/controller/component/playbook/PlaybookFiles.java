package io.groundwork.controller.component.playbook;

import io.groundwork.controller.component.playbook.UserPlaybook.UserPlay;
import io.groundwork.controller.component.playbook.UserPlaybook.UserResource;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.bind.Binder;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.TemplateKeys;
import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlDocument;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads playbooks and the files in their folders. Each file is read once, so that a run applies
 * what it has checked and shown.
 */
final class PlaybookFiles {
  private static final int LARGEST = 1 << 20;

  private final Map<Path, LocalText> texts = new ConcurrentHashMap<>();
  private final Map<Path, ParsedPlaybook> playbooks = new ConcurrentHashMap<>();

  /**
   * The text of a file.
   *
   * @param error why there is none; empty if there is
   */
  record LocalText(String text, String error) {

    /** Returns a warning if the text has what Windows adds, and what programs of Linux misread. */
    Optional<Problem> traceOfWindows(Path file) {
      String trace;
      if (text.startsWith("\uFEFF")) {
        trace = "the file begins with a byte order mark, which the hosts get, too";
      } else if (text.startsWith("#!") && text.contains("\r\n")) {
        trace = "this script has the line ends of Windows, with which it does not start";
      } else {
        return Optional.empty();
      }
      return Optional.of(
          new Problem(file, 1, 1, Problem.Severity.WARNING, trace, "convert it: dos2unix " + file));
    }
  }

  /** A playbook with all problems of its content. */
  record ParsedPlaybook(List<ParsedPlay> plays, List<Problem> problems) {}

  /** A play and where it is written. */
  record ParsedPlay(
      Path file, SourceLocation location, UserPlay content, List<PlayEntry> entries) {}

  /** A resource and where it is written. */
  record PlayEntry(Path file, SourceLocation location, UserResource content) {

    /** Returns the place for messages: {@code monitoring.yaml:12}. */
    String place() {
      return file.getFileName() + ":" + location.line();
    }
  }

  /** Returns the path of a playbook as the inventory names it. */
  static Path resolve(Inventory inventory, String file) {
    return LocalPaths.resolve(file, folder(inventory.file())).toAbsolutePath().normalize();
  }

  /** Returns the folder of a file. */
  static Path folder(Path file) {
    Path parent = file.toAbsolutePath().getParent();
    return parent == null ? file.toAbsolutePath() : parent;
  }

  /** Returns the text of a file on this machine. */
  LocalText text(Path file) {
    return texts.computeIfAbsent(file, PlaybookFiles::read);
  }

  private static LocalText read(Path file) {
    try {
      if (!Files.isRegularFile(file)) {
        return new LocalText(
            "", file + (Files.exists(file) ? " is not a file" : " does not exist"));
      }
      if (Files.size(file) > LARGEST) {
        return new LocalText("", file + " is larger than 1 MiB; pack it into a tar.gz as archive");
      }
      byte[] bytes = Files.readAllBytes(file);
      // The hosts get a file in UTF-8 byte for byte, and so with its mark.
      String mark = new String(bytes, StandardCharsets.UTF_8).startsWith("\uFEFF") ? "\uFEFF" : "";
      return new LocalText(mark + TextFile.decode(bytes).text(), "");
    } catch (TextFile.UnknownEncoding e) {
      return new LocalText(
          "", file + ": " + e.getMessage() + ", or pack it into a tar.gz as archive");
    } catch (IOException e) {
      return new LocalText("", file + " cannot be read: " + e.getMessage());
    }
  }

  /** Returns a playbook, which must exist. */
  ParsedPlaybook playbook(Path file) {
    return playbooks.computeIfAbsent(file, this::parse);
  }

  private ParsedPlaybook parse(Path file) {
    ProblemList problems = new ProblemList(file);
    YamlNode root = root(file, problems);
    UserPlaybook content = null;
    if (root instanceof YamlMap map) {
      content =
          (UserPlaybook)
              new Binder(new SettingTypes(), problems)
                  .bind(UserPlaybook.class, map, map.location(), "playbook");
    } else if (root instanceof YamlList list
        && list.items().stream().anyMatch(PlaybookFiles::isOfAnsible)) {
      problems.error(
          SourceLocation.START,
          "this is a playbook of Ansible",
          "write its tasks as resources below plays:, as docs/guides/playbooks.md describes");
    } else if (!problems.hasErrors()) {
      problems.error(SourceLocation.START, "expected plays", "start with plays: and a list");
    }
    List<ParsedPlay> plays = new ArrayList<>();
    if (content != null && !problems.hasErrors()) {
      List<YamlNode> nodes = items(root, "plays");
      for (int i = 0; i < nodes.size(); i++) {
        plays.add(play(file, nodes.get(i), content.plays().get(i)));
      }
    }
    return new ParsedPlaybook(plays, problems.all());
  }

  /** Returns null if the file is empty, or if it cannot be read, which is reported. */
  private static @Nullable YamlNode root(Path file, ProblemList problems) {
    try {
      String text = TextFile.read(file, InputLimit.BYTES.most()).text();
      YamlDocument document = YamlReader.document(null, text, problems);
      return document == null ? null : TemplateKeys.remove(document, List.of("plays"));
    } catch (TextFile.UnknownEncoding e) {
      problems.error(
          SourceLocation.after(e.readable()),
          "the playbook cannot be read: " + e.why(),
          TextFile.UnknownEncoding.REMEDY);
    } catch (IOException e) {
      problems.fileError("the playbook cannot be read: " + e.getMessage(), null);
    }
    return null;
  }

  private static boolean isOfAnsible(YamlNode play) {
    return play instanceof YamlMap map
        && (map.entry("tasks") != null || map.entry("roles") != null);
  }

  private static ParsedPlay play(Path file, YamlNode node, UserPlay content) {
    List<YamlNode> nodes = items(node, "resources");
    List<PlayEntry> entries = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      entries.add(new PlayEntry(file, nodes.get(i).location(), content.resources().get(i)));
    }
    return new ParsedPlay(file, node.location(), content, entries);
  }

  private static List<YamlNode> items(@Nullable YamlNode node, String key) {
    YamlMap.Entry entry = node instanceof YamlMap map ? map.entry(key) : null;
    return entry == null ? List.of() : entry.value().asItems();
  }
}
