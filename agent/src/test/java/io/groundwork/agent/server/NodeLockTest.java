package io.groundwork.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.wire.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLockTest {
  @Test
  void runsExcludeEachOtherWhereTheLockCannotBeWritten(@TempDir Path folder) throws IOException {
    Path unwritable = Files.createDirectory(folder.resolve("lock"));
    NodeLock first = new NodeLock(unwritable, folder.resolve("spare"));
    NodeLock second = new NodeLock(unwritable, folder.resolve("spare"));

    assertThat(first.acquire("ann"))
        .isEqualTo(new Reply.Locked("", unwritable + ": Is a directory"));
    assertThat(second.acquire("bob").holder()).startsWith("ann, since");
    first.release();
    assertThat(second.acquire("bob").holder()).isEmpty();
    second.release();
  }
}
