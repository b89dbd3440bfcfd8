package io.groundwork.agent.download;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Where a file is downloaded from.
 *
 * @param url a valid URL without its login, so that it can be shown
 * @param login for the server of the URL alone
 */
public record ArchiveUrl(String url, @Nullable BasicLogin login) {

  /** Returns the name of the file. */
  public String name() {
    String path = URI.create(url).getPath();
    String name = path == null ? "" : path.substring(path.lastIndexOf('/') + 1);
    return name.isEmpty() ? "archive" : name;
  }

  /** Returns the URL of the file next to this one that has a further extension. */
  public ArchiveUrl withExtension(String extension) {
    return new ArchiveUrl(url + "." + extension, login);
  }

  @Override
  public String toString() {
    return url;
  }
}
