package io.groundwork.inventory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs the programs that print the values of {@code ${secret:NAME}}: without a shell, without
 * input, and each only once. One instance serves one run of Groundwork.
 */
public final class SecretPrograms {
  /** Runs nothing, for inventories that the user may not trust. */
  public static final SecretPrograms NONE = new SecretPrograms(Duration.ZERO);

  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);
  private static final int LARGEST_OUTPUT = 64 * 1024;
  private static final int POLL_MILLIS = 10;

  private final Duration limit;
  private final Map<Call, Result> results = new HashMap<>();

  /** Returns an instance that runs programs. */
  public static SecretPrograms allowed() {
    return new SecretPrograms(TIME_LIMIT);
  }

  /**
   * @param limit how long each program may run
   */
  public SecretPrograms(Duration limit) {
    this.limit = limit;
  }

  /** How a program has ended. */
  public enum Ending {
    SUCCEEDED,
    FAILED,
    TIMED_OUT
  }

  /**
   * What a program has done.
   *
   * @param why says what went wrong, as the end of a sentence about the program
   * @param output its standard output
   * @param errors its standard error, in complete lines
   */
  public record Result(Ending ending, String why, Secret output, String errors) {}

  private record Call(List<String> command, Path directory) {}

  /**
   * Returns the result of a program; empty if programs must not run.
   *
   * @param directory its working directory, where a relative path of the program starts, too
   */
  public synchronized Optional<Result> run(List<String> command, Path directory) {
    return limit.isZero()
        ? Optional.empty()
        : Optional.of(results.computeIfAbsent(new Call(command, directory.normalize()), this::run));
  }

  /** Returns the files that the programs so far were, or had as their arguments. */
  public synchronized List<Path> namedFiles() {
    List<Path> files = new ArrayList<>();
    for (Call call : results.keySet()) {
      for (String word : call.command()) {
        try {
          files.add(LocalPaths.resolve(word.replaceFirst("^-[\\w-]+=", ""), call.directory()));
        } catch (InvalidPathException e) {
          // Most arguments are no paths.
        }
      }
    }
    return files.stream().filter(Files::isRegularFile).toList();
  }

  private Result run(Call call) {
    Process process;
    try {
      List<String> words = new ArrayList<>(call.command());
      if (words.get(0).contains("/")) {
        words.set(0, LocalPaths.resolve(words.get(0), call.directory()).toString());
      }
      process = new ProcessBuilder(words).directory(call.directory().toFile()).start();
    } catch (IOException | InvalidPathException e) {
      String why = Objects.requireNonNullElse(e.getCause(), e).getMessage();
      String plain =
          String.valueOf(why).replaceFirst("^Exec failed, error: \\d+ \\((.*)\\) *$", "$1");
      return failed("cannot be started: " + plain);
    }
    try {
      process.getOutputStream().close();
      return await(process);
    } catch (IOException e) {
      String why = e instanceof TextFile.UnknownEncoding text ? text.why() : e.getMessage();
      return failed("has output that cannot be read: " + why);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return failed("was interrupted");
    } finally {
      List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Never blocks on the pipes: an agent that the program has started may keep them open. */
  private Result await(Process process) throws IOException, InterruptedException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    long start = System.nanoTime();
    boolean hasEnded;
    do {
      hasEnded = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
      drain(process.getInputStream(), output);
      drain(process.getErrorStream(), errors);
      if (output.size() > LARGEST_OUTPUT) {
        return failed("has printed more than " + (LARGEST_OUTPUT >> 10) + " KiB");
      }
    } while (!hasEnded && System.nanoTime() - start < limit.toNanos());
    String text = errors.toString(StandardCharsets.UTF_8);
    // A line that was cut may end with a part of a secret, which would not be masked.
    String lines =
        errors.size() > LARGEST_OUTPUT ? text.substring(0, text.lastIndexOf('\n') + 1) : text;
    Secret printed = new Secret(TextFile.decode(output.toByteArray()).text());
    if (!hasEnded) {
      String why = "has not ended within " + limit.toSeconds() + " s";
      return new Result(Ending.TIMED_OUT, why, printed, lines);
    }
    return process.exitValue() == 0
        ? new Result(Ending.SUCCEEDED, "", printed, lines)
        : new Result(
            Ending.FAILED, "has ended with exit code " + process.exitValue(), printed, lines);
  }

  /** Reads what is there, and drops it once the limit is exceeded. */
  private static void drain(InputStream from, ByteArrayOutputStream to) throws IOException {
    byte[] bytes = from.readNBytes(from.available());
    if (to.size() <= LARGEST_OUTPUT) {
      to.writeBytes(bytes);
    }
  }

  private static Result failed(String why) {
    return new Result(Ending.FAILED, why, new Secret(""), "");
  }
}
