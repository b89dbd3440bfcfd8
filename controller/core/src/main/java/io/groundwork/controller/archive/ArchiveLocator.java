package io.groundwork.controller.archive;

import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds an archive and the digest that it must have. */
public final class ArchiveLocator {
  private final Path base;
  private final DownloadCache downloads;
  private final @Nullable Path bundle;

  /** Where an archive is. Groundwork may delete only one in its cache. */
  enum Origin {
    PATH,
    CACHE,
    BUNDLE
  }

  /**
   * An archive on this machine.
   *
   * @param digest the expected digest
   */
  record LocatedArchive(Path file, Origin origin, ExpectedDigest digest) {}

  ArchiveLocator(Path base, DownloadCache downloads, @Nullable Path bundle) {
    this.bundle = bundle;
    this.base = base;
    this.downloads = downloads;
  }

  LocatedArchive find(ArchiveSpec spec) throws InterruptedException {
    if (spec.isRemote() && bundle != null) {
      Bundle index = Bundle.read(bundle);
      Bundle.Entry entry = index.entries().get(inBundle(spec));
      if (entry == null) {
        throw index.lacks(inBundle(spec), spec.shown());
      }
      // The same kind of digest as without a bundle, so that no resource differs.
      String[] digest = entry.digest().split(":", 2);
      var kind = digest[0].equals("sha256") ? ExpectedDigest.SHA256 : ExpectedDigest.SHA512;
      return new LocatedArchive(
          bundle.resolve(inBundle(spec)), Origin.BUNDLE, new ExpectedDigest(kind, digest[1]));
    } else if (spec.isRemote()) {
      ExpectedDigest digest = digestOfUrl(spec, downloads, downloads::digestFile);
      return new LocatedArchive(downloads.get(spec.url(), digest), Origin.CACHE, digest);
    }
    return local(spec, localPath(spec, base));
  }

  /** Returns its path in a bundle. With a digest in the inventory, the server does not matter. */
  public static String inBundle(ArchiveSpec spec) {
    return Bundle.path(given(spec).map(it -> it.hex()).orElse(spec.shown()), spec.url().name());
  }

  public static String sha256(Path file) throws IOException {
    return DigestVerifier.digest(file, ExpectedDigest.SHA256);
  }

  /** Returns the file of an archive that is not downloaded. */
  public static Path localPath(ArchiveSpec spec, Path base) {
    boolean isUrl = spec.location().regionMatches(true, 0, "file:", 0, 5);
    return isUrl ? path(URI.create(spec.url().url())) : path(spec.shown(), base);
  }

  private LocatedArchive local(ArchiveSpec spec, Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new InvalidInputException(
          spec.shown(),
          Files.exists(file) ? file + " is not a readable file" : file + " does not exist",
          "Copy the file there, or set " + spec.setting() + ".");
    }
    Optional<ExpectedDigest> given = given(spec);
    return new LocatedArchive(
        file, Origin.PATH, given.isPresent() ? given.get() : beside(spec, file));
  }

  /** Returns the digest from the inventory, or the one that is published next to the URL. */
  static ExpectedDigest digestOfUrl(
      ArchiveSpec spec, DownloadCache downloads, DownloadCache.DigestSource source)
      throws InterruptedException {
    ArchiveUrl url = spec.url();
    Optional<ExpectedDigest> given = given(spec);
    if (given.isPresent()) {
      return given.get();
    }
    if (!url.url().regionMatches(true, 0, "https:", 0, 6)) {
      throw new InvalidInputException(
          spec.shown(), "a digest that is downloaded over http cannot be trusted", howToGive(spec));
    }
    return downloads.digestOf(url, source).orElseThrow(() -> unknown(spec));
  }

  private static Optional<ExpectedDigest> given(ArchiveSpec spec) {
    if (spec.sha512() != null) {
      return Optional.of(ExpectedDigest.sha512(spec.sha512()));
    }
    return spec.sha256() == null
        ? Optional.empty()
        : Optional.of(ExpectedDigest.sha256(spec.sha256()));
  }

  private static ExpectedDigest beside(ArchiveSpec spec, Path file) {
    String name = String.valueOf(file.getFileName());
    for (ExpectedDigest.Kind kind : List.of(ExpectedDigest.SHA512, ExpectedDigest.SHA256)) {
      Path other = file.resolveSibling(name + "." + kind.algorithm());
      try {
        if (Files.isRegularFile(other) && Files.size(other) <= DigestFile.LONGEST) {
          Optional<ExpectedDigest> digest = kind.read(TextFile.read(other).text(), name);
          if (digest.isPresent()) {
            return digest.get();
          }
        }
      } catch (IOException e) {
        throw new InvalidInputException(
            spec.shown(), other + " cannot be read: " + e.getMessage(), howToGive(spec));
      }
    }
    if (!spec.isUsersFile()) {
      throw unknown(spec);
    }
    try {
      return ExpectedDigest.sha256(DigestVerifier.digest(file, ExpectedDigest.SHA256));
    } catch (IOException e) {
      throw new InvalidInputException(
          spec.shown(), "it cannot be read: " + e.getMessage(), "Check " + file + ".");
    }
  }

  private static InvalidInputException unknown(ArchiveSpec spec) {
    return new InvalidInputException(
        spec.shown(),
        "no digest found, neither in the inventory nor in a .sha512 or .sha256 file next to it",
        spec.isRemote()
            ? "Check the URL and the version. If the server has the archive, set " + toDigest(spec)
            : howToGive(spec));
  }

  private static String howToGive(ArchiveSpec spec) {
    return "Set " + toDigest(spec);
  }

  private static String toDigest(ArchiveSpec spec) {
    return "components."
        + spec.component()
        + ".sha512 to the digest on the download page of the release.";
  }

  private static Path path(String text, Path base) {
    try {
      return LocalPaths.resolve(text, base).toAbsolutePath();
    } catch (InvalidPathException e) {
      throw new InvalidInputException(
          text, "not a valid path: " + e.getReason(), "Set a valid path.");
    }
  }

  private static Path path(URI uri) {
    try {
      return Path.of(uri);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(
          uri.toString(), "not a valid file: URL: " + e.getMessage(), "Write it as file:///PATH.");
    }
  }
}
