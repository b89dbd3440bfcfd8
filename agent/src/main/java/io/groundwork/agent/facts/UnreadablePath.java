package io.groundwork.agent.facts;

import io.groundwork.agent.error.SystemError;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;

/**
 * A requested path that may or may not exist.
 *
 * @param why names the path, and the error
 */
public record UnreadablePath(String path, Cause cause, String why) {
  /** Why a path cannot be read. */
  public enum Cause {
    DEAD,
    HANGING,
    OTHER
  }

  static UnreadablePath of(String path, IOException error) {
    // An error in the middle of a file, as from a failed disk, does not name the file.
    String reason =
        error instanceof FileSystemException ofFile ? ofFile.getReason() : error.getMessage();
    String why = reason == null ? error.getClass().getSimpleName() : reason;
    return new UnreadablePath(
        path,
        SystemError.ofText(why).isDeadFileSystem() ? Cause.DEAD : Cause.OTHER,
        path + ": " + why);
  }

  static UnreadablePath hanging(String path, Duration limit) {
    return new UnreadablePath(
        path, Cause.HANGING, path + ": no answer within " + limit.toSeconds() + " s");
  }

  /** Returns the path that a request for evidence reads. */
  static String pathOf(String request) {
    return request.substring(request.indexOf('/')).split("#", 2)[0];
  }

  /** Checks whether this is the path of a request for evidence. */
  public boolean isAnswerTo(String request) {
    return request.contains(path) && pathOf(request).equals(path);
  }

  /** Checks whether this is the directory, or lies below it. */
  public boolean isIn(String directory) {
    return (path + "/").startsWith(directory + "/");
  }
}
