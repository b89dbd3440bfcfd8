package io.groundwork.agent.resource.kubernetes;

import java.util.List;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;

/** Reads the names of container images in the form in which the runtime stores them. */
public final class ImageNames {
  /** The file in an archive of images that lists them. */
  public static final String INDEX = "manifest.json";

  /** The annotation with an image's name in an OCI archive. Some tools write only the tag there. */
  private static final String OCI_NAME = "org.opencontainers.image.ref.name";

  private ImageNames() {}

  /** Returns the names of all images in the index of an archive. */
  public static List<String> inIndex(String index) {
    TreeSet<String> names = new TreeSet<>();
    try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), index)) {
      while (json.nextToken() != null) {
        if (json.hasToken(JsonToken.VALUE_STRING)) {
          String text = json.getString();
          TokenStreamContext parent = json.streamReadContext().getParent();
          if (parent != null && "RepoTags".equals(parent.currentName())) {
            names.add(complete(text));
          } else if (OCI_NAME.equals(json.currentName()) && text.indexOf('/') > 0) {
            names.add(text);
          }
        }
      }
    } catch (JacksonException e) {
      // Only the beginning of a very long index is read. The names in that part count.
    }
    return List.copyOf(names);
  }

  /**
   * Adds what short names mean: {@code zookeeper} is {@code docker.io/library/zookeeper:latest}. A
   * digest replaces the tag.
   */
  public static String complete(String image) {
    String name = image.replaceFirst(":[^:/@]+@", "@").replaceFirst("^docker\\.io/", "");
    if (!name.substring(name.lastIndexOf('/') + 1).contains(":")) {
      name += ":latest";
    }
    int slash = name.indexOf('/');
    String first = name.substring(0, Math.max(0, slash));
    if (first.contains(".") || first.contains(":") || first.equals("localhost")) {
      return name;
    }
    return "docker.io/" + (slash < 0 ? "library/" : "") + name;
  }
}
