package io.groundwork.agent.facts;

import io.groundwork.agent.error.SystemError;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.time.Duration;

/**
 * A requested path that may or may not exist.
 *
 * @param why names the path, and the error
 */
public record UnreadablePath(String path, Cause cause, String why) implements FactAnswer {
  /** Why a path cannot be read. */
  public enum Cause {
    DEAD,
    HANGING,
    TOO_LARGE,
    /** The node's locale cannot express the name. */
    INVALID_NAME,
    OTHER
  }

  static UnreadablePath of(String path, IOException error) {
    // An error in the middle of a file, as from a failed disk, does not name the file.
    String reason =
        error instanceof FileSystemException ofFile ? ofFile.getReason() : error.getMessage();
    String why = reason == null ? error.getClass().getSimpleName() : reason;
    if (error.getCause() instanceof InvalidPathException) {
      return new UnreadablePath(path, Cause.INVALID_NAME, why);
    }
    return new UnreadablePath(
        path,
        SystemError.ofText(why).isDeadFileSystem() ? Cause.DEAD : Cause.OTHER,
        path + ": " + why);
  }

  static UnreadablePath hanging(String path, Duration limit) {
    return new UnreadablePath(
        path, Cause.HANGING, path + ": no answer within " + limit.toSeconds() + " s");
  }

  static UnreadablePath tooLarge(String path) {
    return new UnreadablePath(
        path, Cause.TOO_LARGE, path + ": larger than " + (FactReader.MAX_FILE >> 20) + " MiB");
  }

  /** Checks whether repairing or replacing a disk can help. */
  public boolean isFaultOfFileSystem() {
    return cause != Cause.TOO_LARGE && cause != Cause.INVALID_NAME;
  }

  /** Checks whether a request reads this path. */
  public boolean isAnswerTo(FactRequest<?> request) {
    return request instanceof FactRequest.OfPath<?> ofPath && ofPath.path().equals(path);
  }

  /** Checks whether this is the directory, or lies below it. */
  public boolean isIn(String directory) {
    return (path + "/").startsWith(directory + "/");
  }
}
