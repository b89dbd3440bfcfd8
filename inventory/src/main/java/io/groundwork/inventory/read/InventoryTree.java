package io.groundwork.inventory.read;

import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.bind.TemplateKeys;
import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlDocument;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.tree.YamlReader;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the files of an inventory into trees. The limits hold for all files together. */
final class InventoryTree {
  /** The keys that never only hold values for aliases, as {@code secrets} may. */
  private static final List<String> RESERVED_KEYS =
      List.of("cluster", "ssh", "sudo", "components", "hosts", "groups", Variables.KEY);

  static final List<String> TOP_KEYS =
      Stream.concat(RESERVED_KEYS.stream(), Stream.of(StoredSecrets.KEY)).toList();

  private long characters;
  private long nodes;

  private InventoryTree() {}

  /**
   * Returns the tree of each file, as it is written; none if a file cannot be read, which is
   * reported.
   *
   * @param isFolder whether positions must name their file
   */
  static List<YamlMap> read(List<Path> files, boolean isFolder, ProblemList problems) {
    InventoryTree reader = new InventoryTree();
    List<YamlMap> tops = new ArrayList<>();
    for (Path file : files) {
      ProblemList own = new ProblemList(file);
      String text = reader.text(file, own);
      YamlMap top = text == null ? null : reader.top(isFolder ? file : null, text, own);
      problems.addAll(own);
      if (top != null) {
        tops.add(top);
      }
    }
    return tops.size() < files.size() ? List.of() : tops;
  }

  private @Nullable String text(Path file, ProblemList problems) {
    try {
      String text = TextFile.read(file, InputLimit.BYTES.most()).text();
      characters += text.length();
      InputLimit.BYTES.check(characters, SourceLocation.WHOLE_FILE);
      return text;
    } catch (TextFile.TooLarge e) {
      InputLimit.BYTES.report(SourceLocation.WHOLE_FILE, problems);
    } catch (TextFile.UnknownEncoding e) {
      problems.error(
          SourceLocation.after(e.readable()),
          "the file cannot be read: " + e.why(),
          TextFile.UnknownEncoding.REMEDY);
    } catch (NoSuchFileException e) {
      problems.fileError("file not found", "create one with: groundwork init");
    } catch (AccessDeniedException e) {
      problems.fileError("permission denied", null);
    } catch (IOException e) {
      problems.fileError("the file cannot be read: " + e.getMessage(), null);
    }
    return null;
  }

  private @Nullable YamlMap top(@Nullable Path file, String text, ProblemList problems) {
    HostLines.check(file, text);
    ProblemList syntax = problems.ofSameFile();
    YamlDocument document = YamlReader.document(file, text, syntax);
    YamlNode root =
        document == null
            ? null
            : TemplateKeys.remove(
                document, StoredSecrets.areIn(document.root()) ? TOP_KEYS : RESERVED_KEYS);
    if (ForeignInventory.report(text, root, problems)) {
      return null;
    }
    problems.addAll(syntax);
    if (document != null && root instanceof YamlMap map) {
      nodes += document.nodes();
      InputLimit.NODES.check(nodes, map.location());
      return map;
    }
    boolean nothing =
        root == null
            || (root instanceof YamlScalar scalar && scalar.kind() != YamlScalar.Kind.TEXT);
    if (nothing && !problems.hasErrors()) {
      problems.error(
          SourceLocation.START, "the file is empty", "create an inventory with: groundwork init");
    } else if (root != null && !(root instanceof UnreadableNode)) {
      problems.error(
          root.location(),
          "expected a map with these keys: " + String.join(", ", TOP_KEYS),
          "start with cluster: NAME");
    }
    return null;
  }
}
