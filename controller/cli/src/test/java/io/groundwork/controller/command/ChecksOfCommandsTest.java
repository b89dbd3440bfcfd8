package io.groundwork.controller.command;

import io.groundwork.controller.docs.GoldenFile;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.ReviewCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChecksOfCommandsTest {
  @Test
  void eachCommandRunsItsFrozenChecks() throws IOException {
    StringBuilder table = new StringBuilder();
    for (ChangingCommand command : ChangingCommand.values()) {
      table.append(
          Stream.of(ReviewCheck.values())
              .filter(command::isCheckedBy)
              .map(ReviewCheck::name)
              .collect(Collectors.joining(" ", command + ": ", "\n")));
    }
    GoldenFile.expect(
        Path.of("src/test/resources/golden/checks-of-commands.txt"),
        table.toString(),
        ChecksOfCommandsTest.class);
  }
}
