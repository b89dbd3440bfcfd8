package io.groundwork.controller.component;

import io.groundwork.agent.history.StoredFormat;
import io.groundwork.agent.resource.Repository;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.UrlLogin;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The index of a folder with the downloads of an inventory. Its entries are listed by path. */
public record Bundle(int format, Selection selection, SortedMap<String, Entry> entries) {
  public static final int FORMAT = 1;
  public static final String INDEX = "bundle.json";
  public static final String REPEAT =
      "Run 'groundwork bundle' with this inventory and the same options, and copy the folder again.";

  /** The entries of an inventory's bundle, for {@link Inventory#once}; none without a bundle. */
  @SuppressWarnings("UnnecessaryLambda") // Its identity is the key of the cache.
  public static final Function<Inventory, Map<String, Entry>> ENTRIES =
      inventory -> inventory.bundle() == null ? Map.of() : read(inventory.bundle()).entries;

  /** The options of {@code bundle}. */
  public record Selection(List<String> architectures, List<String> images, List<String> skipped) {}

  /** A file. Its source has no secret, and its digest there is written ALGORITHM:HEX. */
  public record Entry(String source, String digest, String sha256) {}

  public static Bundle read(Path folder) {
    try (var in = new FileInputStream(folder.resolve(INDEX).toFile())) {
      var mapper =
          JsonMapper.builderWithJackson2Defaults()
              .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
              .build();
      var json = mapper.readValue(in.readAllBytes(), JsonNode.class);
      StoredFormat format = StoredFormat.parse(json.path("format").asString(""));
      if (format.number() != FORMAT) {
        throw new IOException(format.refusal(FORMAT));
      }
      Bundle bundle = mapper.treeToValue(json, Bundle.class);
      if (bundle.entries.keySet().stream().anyMatch(path -> path.matches("/.*|(.*/)?\\.\\./.*"))) {
        throw new IOException("it names a file outside its folder");
      }
      return bundle;
    } catch (JacksonException e) {
      String next = "Copy the folder again, or run 'groundwork bundle' with an empty folder.";
      throw new InvalidInputException("bundle", folder.resolve(INDEX) + " is damaged", next);
    } catch (IOException e) {
      String next = "Name a bundle, and use the Groundwork in it. A new one needs an empty folder.";
      throw new InvalidInputException("no bundle in " + folder, "" + e.getMessage(), next);
    }
  }

  /** Returns the error for a missing file. Its path depends on settings, such as a digest. */
  public InvalidInputException lacks(String path, String source) {
    boolean hasOther =
        !entries.containsKey(path)
            && entries.values().stream().anyMatch(it -> it.source.equals(withoutQuery(source)));
    String other = hasOther ? ": it was collected for another digest or other settings" : "";
    return new InvalidInputException(source, "the bundle lacks it" + other, REPEAT);
  }

  public static InvalidInputException damaged(String source, Path file) {
    return new InvalidInputException(source, file + " is damaged", REPEAT);
  }

  /** Returns a source as the index names it. The query of a URL may hold a token. */
  public static String withoutQuery(String source) {
    return source.replaceFirst("[?#].*", "");
  }

  /** Returns the path of a file that stands for a URL, a digest or another text. */
  public static String path(String text, String name) {
    byte[] bytes = UrlLogin.hide(text).getBytes(StandardCharsets.UTF_8);
    return "files/" + HexDigest.sha256(bytes).substring(0, 16) + "/" + name;
  }

  /** Returns the resources, each repository with its key from the inventory's bundle, if any. */
  public static List<Resource> withKeys(Inventory inventory, List<? extends Resource> resources) {
    Path folder = inventory.bundle();
    return resources.stream()
        .map(each -> folder != null && each instanceof Repository it ? withKey(folder, it) : each)
        .toList();
  }

  private static Resource withKey(Path folder, Repository of) {
    Path key = folder.resolve(path(of.key(), "key.asc"));
    try {
      String text = Files.exists(key) ? Files.readString(key) : of.key();
      return new Repository(of.name(), of.url(), text, of.suites(), of.components());
    } catch (IOException e) {
      throw new InvalidInputException(key + " cannot be read", e.toString(), REPEAT);
    }
  }
}
