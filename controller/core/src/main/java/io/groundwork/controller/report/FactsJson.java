package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.OwnNames;
import io.groundwork.agent.facts.ReadAccess;
import io.groundwork.agent.node.DiskContent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The facts of a host in their released JSON, which lists every answer as a file. Nothing reads
 * this form back.
 *
 * @param facts without answers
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
    String path = request instanceof FactRequest.OfPath<?> ofPath ? ofPath.path() : "";
    FileFact file = request instanceof FactRequest.PrivateFile ? null : answer.file();
    if (file != null) {
      String name = path;
      String text = answer.optionalText().orElse("");
      if (request instanceof FileLines lines) {
        name += "#" + lines.beginning();
      } else if (request instanceof FactRequest.FileReadable) {
        name += "#\n";
      } else if (request instanceof FactRequest.ProgramVersion version) {
        name = version.program() + " --version";
      } else if (answer instanceof Fact.Device found && found.device() != null) {
        text = found.device().text();
      } else if (request instanceof WholeFile
          && text.getBytes(StandardCharsets.UTF_8).length > PathState.MAX_TEXT) {
        text = "";
      }
      String type = file.kind().name().toLowerCase(Locale.ROOT);
      files.put(
          name,
          new FileJson(
              type, file.uid(), file.gid(), file.owner(), text, file.entries(), file.writable()));
    } else if (request instanceof FactRequest.DirectoryLines lines
        && answer instanceof Fact.DirectoryTexts found) {
      found
          .byPath()
          .forEach((each, text) -> add(files, new FileLines(each, lines.beginning()), text));
    } else if (request instanceof FactRequest.UserAccess access
        && answer instanceof ReadAccess found) {
      String groups = found.groups().stream().map(String::valueOf).collect(Collectors.joining(" "));
      files.put(
          "readable by " + access.user() + " " + path,
          new FileJson("file", 0, 0, "", found.isPossible() ? groups : "denied", List.of(), false));
    } else if (request instanceof FactRequest.NetworkCard card
        && answer instanceof Fact.Card found) {
      files.put("MAC address of " + card.address(), other(found.mac(), List.of()));
    } else if (answer instanceof OwnNames found) {
      String text = String.join(" ", found.written()) + "\n" + String.join(" ", found.original());
      files.put("own names", other(text, List.of()));
    } else if (answer instanceof Fact.Disks found) {
      files.put("disk contents", other(DiskContent.text(found.contents()), List.of()));
    } else if (answer instanceof Fact.DataRecordText found) {
      files.put("data record", other(found.text(), found.outdatedFiles()));
    } else if (answer instanceof Fact.Data found) {
      files.put("data directory " + path, other(found.state().text(), List.of()));
    } else if (answer instanceof Fact.Replicas found) {
      String text = String.join("\n", found.stored().incomplete());
      files.put("stored replicas " + path, other(text, found.stored().unlisted()));
    } else if (request instanceof FactRequest.Locales && answer instanceof Fact.Names found) {
      files.put("service locales", other("", found.names()));
    } else if (request instanceof FactRequest.PackageVersions && answer instanceof Fact.Names all) {
      files.put("package versions", other("", all.names()));
    } else if (request instanceof FactRequest.NodePorts && answer instanceof Fact.Names all) {
      files.put("node ports", other("", all.names()));
    } else if (answer instanceof Fact.Names found) {
      String kind =
          request instanceof FactRequest.ClosedAncestors ? "closed above " : "outdated replicas ";
      files.put(kind + path, other(String.join("\n", found.names()), List.of()));
    }
  }

  private static FileJson other(String content, List<String> entries) {
    return new FileJson("other", 0, 0, "", content, entries, false);
  }
}
