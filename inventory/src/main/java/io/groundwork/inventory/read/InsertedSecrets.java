package io.groundwork.inventory.read;

import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.UnusualCharacters;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the values of {@code ${env:NAME}} and {@code ${file:PATH}}, which all count as secrets.
 * Returns null after it has reported a missing one.
 */
final class InsertedSecrets {
  private final SecretSource source;
  private final Path directory;
  private final ProblemList problems;

  InsertedSecrets(SecretSource source, Path directory, ProblemList problems) {
    this.source = source;
    this.directory = directory;
    this.problems = problems;
  }

  @Nullable String variable(String name, SourceLocation location) {
    String value = name.isEmpty() ? null : source.variable(name);
    if (value == null && name.matches("(?s)\\w+:?[-=?].*")) {
      problems.error(
          location, "${env:NAME} takes no default", "remove it, and export the variable first");
    } else if (value == null) {
      problems.error(
          location,
          "the environment variable " + name + " is not set",
          "export " + name + " first; sudo removes variables unless it is configured to keep them");
    } else if (value.isEmpty()) {
      problems.error(location, "the environment variable " + name + " is empty", "set its value");
    } else {
      return checked(new Secret(value), "the environment variable " + name, location);
    }
    return null;
  }

  /** Returns the text of a file, without its byte order mark and the line breaks at its end. */
  @Nullable String file(String written, SourceLocation location) {
    String why;
    String hint = "relative paths start at the directory of the inventory";
    try {
      TextFile file = source.file(LocalPaths.resolve(written, directory));
      String value = withoutLineEnds(file.text());
      if (!value.isEmpty()) {
        return checked(new Secret(value), "the file " + written, location);
      }
      why = "it is empty";
    } catch (NoSuchFileException e) {
      why = "it does not exist";
      if (written.indexOf(':') > 1) {
        hint = "if Kafka's config provider is to read it, write $${file:" + written + "}";
      }
    } catch (AccessDeniedException e) {
      why = "permission denied";
    } catch (InvalidPathException e) {
      why = "this is not a valid path";
    } catch (TextFile.UnknownEncoding e) {
      why = e.why();
      hint = TextFile.UnknownEncoding.REMEDY;
    } catch (IOException e) {
      // The exception's message contains the path at most, never the content.
      why = String.valueOf(e.getMessage());
    }
    problems.error(location, "the file " + written + " cannot be inserted: " + why, hint);
    return null;
  }

  /** Registers the secret, and names a character at one of its ends that cannot be seen. */
  private String checked(Secret secret, String origin, SourceLocation location) {
    problems.secret(secret);
    String value = secret.reveal();
    for (int c : List.of(value.codePointAt(0), value.codePointBefore(value.length()))) {
      if (c == '\r' || UnusualCharacters.isInvisible(c)) {
        problems.suspect(
            List.of(location),
            origin + " begins or ends with " + UnusualCharacters.name(c),
            "remove it there, unless it is a part of the value");
      }
    }
    return value;
  }

  static String withoutLineEnds(String text) {
    int end = text.length();
    while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
      end--;
    }
    return text.substring(0, end);
  }
}
