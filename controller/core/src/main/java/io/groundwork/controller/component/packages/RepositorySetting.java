package io.groundwork.controller.component.packages;

import io.groundwork.agent.resource.Repository;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A package repository that the inventory adds: a mirror, an archive of old releases, a directory
 * of packages.
 */
public record RepositorySetting(
    @Setting(
            doc = "Name of letters, digits and -, also used for the files on the node.",
            required = true)
        String name,
    @Setting(doc = "http:, https: or file: URL of the repository.", required = true) String url,
    @Setting(
            doc =
                "Public signing keys, ASCII-armored: a file on your machine, or an https: or file: URL for the host.")
        @Nullable String key,
    @Setting(doc = "For apt: the suites; \"./\" for a flat repository.", value = "[./]")
        List<String> suites,
    @Setting(doc = "For apt: the components; none for a flat repository.", value = "[]")
        List<String> components) {

  /**
   * Returns the resource for a node.
   *
   * @param inventory the inventory's file; a relative path of the key is relative to it
   * @throws UncheckedIOException if the key cannot be read, which {@link RepositoryValidation} has
   *     checked before
   */
  public Repository resource(Path inventory) {
    try {
      String keys =
          key == null
              ? ""
              : Repository.isKeyUrl(key) ? key : TextFile.read(path(key, inventory)).text();
      return new Repository(name, url, keys, suites, components);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read key " + key + " of repository " + name, e);
    }
  }

  /** Returns the file with the key, if that is on the operator's machine. */
  public Optional<Path> keyFile(Path inventory) {
    return Optional.ofNullable(key)
        .filter(each -> !Repository.isKeyUrl(each))
        .map(each -> path(each, inventory));
  }

  static Path path(String key, Path inventory) {
    Path directory = inventory.toAbsolutePath().getParent();
    return LocalPaths.resolve(key, directory == null ? Path.of("/") : directory);
  }
}
