package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The facts of a host as JSON, with the files that were looked at. Files that were requested as
 * private are left out. Nothing reads this form back.
 *
 * @param facts without answers
 * @param files by path; selected lines of a file follow its path after a #
 */
public record FactsJson(
    @Json(inline = true) Facts facts, Map<String, FileJson> files, long clockMillis) {
  record FileJson(
      @Unmasked String type,
      int uid,
      int gid,
      String owner,
      @NodeOutput String content,
      List<String> entries,
      boolean writable) {}

  public static FactsJson of(Facts facts) {
    Map<String, FileJson> files = new TreeMap<>();
    facts.answers().forEach((request, answer) -> add(files, request, answer));
    return new FactsJson(
        facts.with(facts.listeners(), Map.of(), facts.former()), files, facts.clockMillis());
  }

  private static void add(Map<String, FileJson> files, FactRequest<?> request, FactAnswer answer) {
    String name =
        switch (request) {
          case PathState state -> state.path();
          case WholeFile whole -> whole.path();
          case FileLines lines -> lines.path() + "#" + lines.beginning();
          default -> null;
        };
    FileFact file = answer.file();
    if (name != null && file != null) {
      String type = file.kind().name().toLowerCase(Locale.ROOT);
      String text =
          answer.optionalText().filter(each -> each.length() <= PathState.MAX_TEXT).orElse("");
      files.put(
          name,
          new FileJson(
              type, file.uid(), file.gid(), file.owner(), text, file.entries(), file.writable()));
    }
  }
}
