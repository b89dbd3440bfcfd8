package io.groundwork.controller.report.console;

import java.util.List;
import tools.jackson.core.io.JsonStringEncoder;

/** Writes nested lists of whole numbers and texts as JSON, for the page's script. */
final class JsonArrays {
  private JsonArrays() {}

  static String of(List<?> values) {
    StringBuilder out = new StringBuilder();
    write(values, out);
    return out.toString();
  }

  private static void write(Object value, StringBuilder out) {
    if (value instanceof List<?> list) {
      out.append('[');
      for (int i = 0; i < list.size(); i++) {
        write(list.get(i), out.append(i == 0 ? "" : ","));
      }
      out.append(']');
    } else if (value instanceof Number number) {
      out.append(number.longValue());
    } else {
      JsonStringEncoder.getInstance().quoteAsString(value.toString(), out.append('"'));
      out.append('"');
    }
  }
}
