package io.groundwork.inventory.read;

import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.tree.ProblemList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Provides the values of secrets. */
public interface SecretSource {

  /** The largest file that can be inserted, in bytes. */
  int LARGEST = 64 * 1024;

  /** Returns an environment variable, or null if it is not set. */
  @Nullable String variable(String name);

  /**
   * Returns the text of a file.
   *
   * @throws IOException if it cannot be read, is no text, or is larger than {@link #LARGEST}
   */
  TextFile file(Path path) throws IOException;

  /** Returns the source of a run. For a viewer, each secret that is missing gets a placeholder. */
  static SecretSource of(KeyAccess keys) {
    SecretSource machine = ofThisMachine();
    if (keys != KeyAccess.NONE) {
      return machine;
    }
    return new SecretSource() {
      @Override
      public String variable(String name) {
        return Objects.requireNonNullElse(machine.variable(name), ProblemList.placeholder(name));
      }

      @Override
      public TextFile file(Path path) throws IOException {
        return Files.isReadable(path)
            ? machine.file(path)
            : new TextFile(ProblemList.placeholder(String.valueOf(path.getFileName())));
      }
    };
  }

  /** Returns a source that reads this process's environment and the files of this machine. */
  static SecretSource ofThisMachine() {
    return new SecretSource() {
      @Override
      public @Nullable String variable(String name) {
        return System.getenv(name);
      }

      @Override
      public TextFile file(Path path) throws IOException {
        return TextFile.read(path, LARGEST);
      }
    };
  }
}
