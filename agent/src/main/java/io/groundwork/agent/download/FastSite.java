package io.groundwork.agent.download;

import java.util.Optional;

/**
 * A site that has some files of a slow one, under the same paths.
 *
 * @param slow the beginning of the slow site's URLs
 * @param fast what takes its place
 */
public record FastSite(String slow, String fast) {
  /** Apache throttles its archive, and keeps only current releases on the fast site. */
  public static final FastSite APACHE =
      new FastSite("https://archive.apache.org/dist/", "https://dlcdn.apache.org/");

  /** Returns where the fast site would have a file, without the login for the slow one. */
  public Optional<ArchiveUrl> copyOf(ArchiveUrl source) {
    return source.url().startsWith(slow)
        ? Optional.of(new ArchiveUrl(fast + source.url().substring(slow.length()), null))
        : Optional.empty();
  }
}
