package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares a generated text with its file, or writes the file if {@code golden.write} is set. */
public final class GoldenFile {
  private GoldenFile() {}

  public static void expect(Path file, String text, Class<?> test) throws IOException {
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(file, text);
    }
    assertThat(file)
        .usingCharset(StandardCharsets.UTF_8)
        .as(
            "%s is stale. To write it again: JAVA_TOOL_OPTIONS=-Dgolden.write=true .ci/test %s",
            file.getFileName(), test.getSimpleName())
        .hasContent(text);
  }
}
