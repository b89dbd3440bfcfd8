package io.groundwork.controller.archive;

import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.kubernetes.ImageNames;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Reads a manifest of Kubernetes: a file, or the files that are directly in a folder. */
public final class ManifestText {
  private static final int LONGEST = 16 << 20;

  /** Follows an image that its pod asks the registry for, even if the node has it. */
  public static final String ALWAYS = " Always";

  private static final String DIGEST = "@sha256:\\p{XDigit}{64}";

  /**
   * An image outside of a container. Without a tag or digest, it may be only a part of the name.
   */
  private static final Pattern TAGGED =
      Pattern.compile(
          "([a-z0-9][\\w.:-]*/)*[a-z0-9][\\w.-]*(:\\w[\\w.-]*|(:[\\w.-]+)?" + DIGEST + ")");

  /** An image with its registry, and with a version or a digest. A taint or a label has none. */
  private static final Pattern HANDED_OVER =
      Pattern.compile(
          "(--?[\\w.-]+=)?(?<image>[a-z0-9-]+\\.[a-z0-9.-]+(:\\d+)?/[a-z0-9._/-]+(:v?\\d+\\.[\\w.-]+|(:[\\w.-]+)?"
              + DIGEST
              + "))");

  private ManifestText() {}

  /** Returns the images of a manifest: of its containers, and those that its operators start. */
  public static Set<String> images(String source, String manifest) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    options.setNestingDepthLimit(500);
    Set<String> found = new TreeSet<>();
    try {
      new Yaml(new SafeConstructor(options)).loadAll(manifest).forEach(it -> search("", it, found));
    } catch (YAMLException mayQuoteSecrets) {
      throw new InvalidInputException(source, "it is not valid YAML", "Correct it.");
    }
    return found;
  }

  private static void search(Object key, Object value, Set<String> found) {
    if (value instanceof List<?> list) {
      list.forEach(each -> search(key, each, found));
    } else if (value instanceof Map<?, ?> map) {
      boolean isContainer = ("" + key).matches("(initC|c)ontainers");
      Object named = map.containsKey("image") ? map.get("image") : map.get("imageName");
      if (named instanceof String image && (isContainer || TAGGED.matcher(image).matches())) {
        String policy = Objects.toString(map.get("imagePullPolicy"), "");
        // The tag decides, also beside a digest.
        boolean isLatest =
            image.contains(":latest@") || ImageNames.complete(image).endsWith(":latest");
        found.add(
            policy.equals("Always") || (policy.isEmpty() && isLatest) ? image + ALWAYS : image);
      }
      if (isContainer) {
        Stream.of("command", "args", "env").forEach(part -> handedOver(map.get(part), found));
      } else if ("ConfigMap".equals(map.get("kind")) && map.get("data") instanceof Map<?, ?> data) {
        handedOver(data.values(), found);
      }
      map.forEach((inner, each) -> search(inner, each, found));
    }
  }

  /** Finds the images that an operator gets in its arguments, its variables or a ConfigMap. */
  private static void handedOver(@Nullable Object list, Set<String> found) {
    for (Object item : list instanceof Collection<?> items ? items : List.of()) {
      Matcher image =
          HANDED_OVER.matcher(
              String.valueOf(item instanceof Map<?, ?> variable ? variable.get("value") : item));
      if (image.matches()) {
        found.add(image.group("image"));
      }
    }
  }

  /** Returns the YAML and JSON files of a folder by name, as kubectl takes them; or the file. */
  public static List<Path> files(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> all = Files.list(path)) {
      return all.filter(
              file -> name(file).matches("[^.].*\\.(ya?ml|json)") && !Files.isDirectory(file))
          .sorted()
          .toList();
    }
  }

  /**
   * Returns the text.
   *
   * @throws InvalidInputException if it cannot be read, or certainly is no manifest
   */
  public static String read(ArchiveSpec spec, Path path) {
    try {
      List<String> texts = new ArrayList<>();
      long size = 0;
      for (Path file : files(path)) {
        size += Files.size(file);
        if (size > LONGEST) {
          throw new InvalidInputException(
              spec.shown(), "it has more than 16 MiB", "Split it into several entries.");
        }
        texts.add(text(spec, file));
      }
      if (texts.isEmpty()) {
        throw new InvalidInputException(
            spec.shown(),
            "the folder has no .yaml, .yml or .json file",
            "List the folder that has the files; subfolders are not read.");
      }
      if (texts.stream().noneMatch(text -> text.contains("kind"))) {
        throw new InvalidInputException(
            spec.shown(),
            "it has no object of Kubernetes",
            "Download it again, or remove the entry.");
      }
      return Files.isDirectory(path)
          ? texts.stream()
              .map(text -> "---\n" + text + (text.endsWith("\n") ? "" : "\n"))
              .collect(Collectors.joining())
          : texts.get(0);
    } catch (IOException e) {
      throw new InvalidInputException(
          spec.shown(),
          "it cannot be read: " + ResourceErrors.describe(e),
          "Check " + path + " and its permissions.");
    }
  }

  /** Returns the text of one file. */
  public static String text(ArchiveSpec spec, Path file) throws IOException {
    String text;
    try {
      text = TextFile.read(file, LONGEST).text();
    } catch (TextFile.UnknownEncoding e) {
      throw new InvalidInputException(
          spec.shown(),
          name(file) + ": " + e.why(),
          "Save the file as UTF-8, or unpack it. List a chart as chart, not as file.");
    }
    String start = text.stripLeading();
    if (start.startsWith("<") && !start.startsWith("<<")) {
      throw new InvalidInputException(
          spec.shown(),
          name(file) + " is HTML, not a manifest",
          "Download the raw file, and not the page that shows it.");
    }
    if (name(file).toLowerCase(Locale.ROOT).matches("kustomization\\.ya?ml")) {
      throw new InvalidInputException(
          spec.shown(),
          name(file) + " is for Kustomize, which Groundwork does not run",
          "List the output of 'kubectl kustomize'.");
    }
    return text;
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
