package io.groundwork.controller.command.execution;

import io.groundwork.controller.archive.ManifestText;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Problems;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Checks that a manifest on this machine has objects of Kubernetes.
 *
 * @param place of its setting in the inventory
 */
record ManifestValidation(ArchiveSpec spec, Problems problems, List<String> place) {

  /**
   * @param listed the paths of all manifests
   */
  void check(Path path, List<Path> listed) {
    String[] at = place.toArray(String[]::new);
    try {
      ManifestText.read(spec, path);
      for (Path file : ManifestText.files(path)) {
        checkObjects(file, at);
      }
      for (Path folder : subfolders(path)) {
        if (!listed.contains(folder) && !ManifestText.files(folder).isEmpty()) {
          problems.warning(
              "the subfolder " + folder + " is not applied", "list it as an entry of its own", at);
        }
      }
    } catch (InvalidInputException e) {
      problems.error(spec.shown() + ": " + e.failure().why(), e.failure().nextStep(), at);
    } catch (IOException e) {
      problems.warning(path + " cannot be read completely: " + e.getMessage(), null, at);
    }
  }

  private static List<Path> subfolders(Path path) throws IOException {
    try (Stream<Path> all = Files.isDirectory(path) ? Files.list(path) : Stream.empty()) {
      return all.filter(Files::isDirectory).sorted().toList();
    }
  }

  private void checkObjects(Path file, String[] at) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setMergeOnCompose(true);
    options.setCodePointLimit(Integer.MAX_VALUE);
    options.setNestingDepthLimit(500);
    try {
      for (Node document :
          new Yaml(options).composeAll(new StringReader(ManifestText.text(spec, file)))) {
        if (!document.getTag().equals(Tag.NULL)
            && !(has(document, "kind") && has(document, "apiVersion"))) {
          int line = document.getStartMark().getLine() + 1;
          problems.error(
              file + ":" + line + " is not an object of Kubernetes",
              "each document needs apiVersion and kind",
              at);
          return;
        }
      }
    } catch (YAMLException e) {
      // Only a warning, because kubectl's YAML is more lenient. Its lines may have secrets.
      String line =
          e instanceof MarkedYAMLException it && it.getProblemMark() != null
              ? ":" + (it.getProblemMark().getLine() + 1)
              : "";
      problems.warning(
          file + line + " is not valid YAML",
          "correct it; plan shows whether kubectl reads it",
          at);
    }
  }

  private static boolean has(Node document, String key) {
    return document instanceof MappingNode map
        && map.getValue().stream()
            .anyMatch(each ->
                each.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key));
  }
}
