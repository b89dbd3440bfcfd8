package io.groundwork.controller.report;

import io.groundwork.agent.facts.Facts;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Creates files for the support archive of a failed run. */
public final class SupportFiles {
  private SupportFiles() {}

  /** Returns a file with the facts of a host as JSON. */
  public static Event.SupportFile facts(String host, Facts facts) {
    StringWriter out = new StringWriter();
    var indented =
        new ObjectWriteContext.Base() {
          @Override
          public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
          }
        };
    try (JsonGenerator json = new JsonFactory().createGenerator(indented, out)) {
      json.writeStartObject();
      json.writeName("facts");
      new RecordJson(json).object(FactsJson.of(facts));
      json.writeEndObject();
    }
    return new Event.SupportFile(host + "/facts.json", out + "\n");
  }
}
