package io.groundwork.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessEnvironmentTest {
  @TempDir Path process;

  @ParameterizedTest
  @ValueSource(strings = {"systemd HOME=/", "(java) HOME=/", "java "})
  void aForkedProcessIsWaitedForUntilItRunsItsProgram(String forked) throws IOException {
    write(forked.split(" ", 2)[0], forked.split(" ", 2)[1]);
    CompletableFuture<Object> read =
        CompletableFuture.supplyAsync(() -> {
          try {
            return new ProcessEnvironment(process).read();
          } catch (IOException e) {
            return e;
          }
        });
    write("java", "GROUNDWORK_UNIT=1");
    assertThat(read.join()).hasToString("[GROUNDWORK_UNIT=1]");
  }

  @Test
  void anEndedProcessIsReported() {
    assertThatThrownBy(() -> new ProcessEnvironment(process.resolve("gone")).read())
        .isInstanceOf(NoSuchFileException.class);
  }

  /** A directory cannot be read either, like the environment of a process that is not reaped. */
  @Test
  void anEndingProcessIsWaitedForUntilItIsGone() throws IOException {
    Files.writeString(process.resolve("comm"), "java\n");
    Path environ = Files.createDirectory(process.resolve("environ"));
    var read = new FutureTask<>(new ProcessEnvironment(process)::read);
    Thread reader = new Thread(read);
    reader.start();
    while (!read.isDone() && reader.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    Files.delete(environ);

    assertThatThrownBy(read::get).hasCauseInstanceOf(NoSuchFileException.class);
  }

  /**
   * Changes the environment before the name: a reader that sees the new name must also see the new
   * environment.
   */
  private void write(String name, String environment) throws IOException {
    String end = environment.isEmpty() ? "" : "\0";
    Files.writeString(process.resolve("environ"), environment + end);
    Path newName = process.resolve("comm.new");
    Files.writeString(newName, name + "\n");
    Files.move(newName, process.resolve("comm"), java.nio.file.StandardCopyOption.ATOMIC_MOVE);
  }
}
