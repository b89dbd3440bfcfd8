package io.groundwork.controller.explorer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLSchema;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** Reads and writes the explorer's files. */
final class Yaml {
  static final YAMLMapper MAPPER =
      YAMLMapper.builder(YAMLFactory.builder().yamlSchema(YAMLSchema.CORE).build())
          .configureForJackson2()
          .disable(YAMLWriteFeature.SPLIT_LINES, YAMLWriteFeature.WRITE_DOC_START_MARKER)
          .build();

  private Yaml() {}

  static <T> T resource(String name, Class<T> type) {
    try (InputStream in = Yaml.class.getResourceAsStream("/explorer/" + name)) {
      return MAPPER.readValue(in, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static <T> T parse(String text, Class<T> type) {
    return MAPPER.readValue(text, type);
  }

  static String text(Object value) {
    return MAPPER.writeValueAsString(value);
  }

  static List<String> texts(JsonNode list) {
    return list.valueStream().map(each -> each.asString("")).toList();
  }
}
