package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.resource.drift.Difference;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes an event as one line of JSON, in the documented format. The log, which only the owner can
 * read, has additional events, and both sides of each difference.
 */
final class EventJson {
  private static final JsonFactory FACTORY = new JsonFactory();

  /** Maximum number of characters for each side of a difference; reports show no larger files. */
  private static final int MOST = 32_768;

  private final Clock clock;
  private final boolean log;

  /**
   * @param log whether to write the events and fields that only logs have
   */
  EventJson(Clock clock, boolean log) {
    this.clock = clock;
    this.log = log;
  }

  /**
   * Returns the line without a line break, or null for events that this output does not include.
   */
  @Nullable String line(Event event) {
    Json type = RecordFields.of(event.getClass()).json();
    if (type == null || (type.logOnly() && !log)) {
      return null;
    }
    StringWriter out = new StringWriter(256);
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
      json.writeStartObject();
      json.writeStringProperty("event", type.value());
      json.writeStringProperty("at", clock.instant().truncatedTo(ChronoUnit.MILLIS).toString());
      new RecordJson(json).fields((Record) event);
      if (log && event instanceof Event.ResourceDone done && !done.drift().isEmpty()) {
        differences(done.drift(), json);
      }
      json.writeEndObject();
    }
    return out.toString();
  }

  private static void differences(List<Difference> drift, JsonGenerator json) {
    json.writeArrayPropertyStart("differences");
    for (Difference each : drift) {
      new RecordJson(json).object(bounded(each));
    }
    json.writeEndArray();
  }

  /** Returns the difference with both sides truncated as in the log. */
  static Difference bounded(Difference each) {
    return new Difference(
        each.what(), bounded(each.seen()), bounded(each.wanted()), each.kind(), each.values());
  }

  private static String bounded(String text) {
    return text.length() <= MOST ? text : text.substring(0, MOST) + "\n[truncated in the log]\n";
  }

  /** Writes one JSON object per line. */
  static final class JsonView implements EventView {
    private final Writer out;
    private final EventJson lines;

    JsonView(Writer out, EventJson lines) {
      this.out = out;
      this.lines = lines;
    }

    @Override
    public void show(Event event) {
      String line = lines.line(event);
      if (line == null) {
        return;
      }
      try {
        out.write(line);
        out.write('\n');
        out.flush();
      } catch (IOException e) {
        throw new UncheckedIOException("the report could not be written: " + e.getMessage(), e);
      }
    }

    @Override
    public void close() {
      try {
        out.close();
      } catch (IOException e) {
        throw new UncheckedIOException("the report could not be closed: " + e.getMessage(), e);
      }
    }
  }
}
