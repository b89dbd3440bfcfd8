package io.groundwork.controller.component.kubeadm.machine;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Optional;

/**
 * Adds the systemd cgroup driver, which Docker and the kubelet must share, to Docker's
 * configuration. All other settings in the file stay unchanged, because they belong to the owner of
 * the machine.
 */
public final class DaemonJson {
  public static final String DRIVER = "native.cgroupdriver=systemd";
  private static final String OPTIONS = "exec-opts";
  private static final JsonFactory FACTORY = new JsonFactory();

  private DaemonJson() {}

  /** Returns the complete new text of the file; empty if it already has the driver. */
  static Optional<String> wanted(KubeNode kubeNode) {
    FileFact seen = kubeNode.facts().files().get(ContainerRuntimePlan.DAEMON_JSON);
    String text = seen == null || seen.content().isBlank() ? "{}" : seen.content();
    try {
      return text.contains(DRIVER) ? Optional.empty() : Optional.of(with(text));
    } catch (IOException e) {
      return Optional.empty(); // not JSON, which preflight reports as an error
    }
  }

  /** Returns why the file cannot be changed; null if it can. */
  public static @org.jspecify.annotations.Nullable String problem(KubeNode kubeNode) {
    FileFact seen = kubeNode.facts().files().get(ContainerRuntimePlan.DAEMON_JSON);
    if (seen == null || seen.content().contains(DRIVER)) {
      return null;
    }
    try {
      with(seen.content().isBlank() ? "{}" : seen.content());
      return null;
    } catch (IOException e) {
      return "not a JSON object";
    }
  }

  /** Copies the file token by token, so that nothing else is lost or changed. */
  private static String with(String text) throws IOException {
    StringWriter out = new StringWriter();
    try (JsonParser parser = FACTORY.createParser(text);
        JsonGenerator json = FACTORY.createGenerator(out)) {
      json.useDefaultPrettyPrinter();
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException("not a JSON object");
      }
      json.writeStartObject();
      boolean added = false;
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        parser.nextToken();
        json.writeFieldName(name);
        if (name.equals(OPTIONS) && parser.currentToken() == JsonToken.START_ARRAY) {
          options(parser, json);
          added = true;
        } else {
          json.copyCurrentStructure(parser);
        }
      }
      if (!added) {
        json.writeFieldName(OPTIONS);
        json.writeStartArray();
        json.writeString(DRIVER);
        json.writeEndArray();
      }
      json.writeEndObject();
    }
    return out + "\n";
  }

  private static void options(JsonParser parser, JsonGenerator json) throws IOException {
    json.writeStartArray();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (!parser.getText().startsWith("native.cgroupdriver=")) {
        json.copyCurrentEvent(parser);
      }
    }
    json.writeString(DRIVER);
    json.writeEndArray();
  }
}
