package io.groundwork.controller.engine;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Issue;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Writes and deletes the hosts' records. That counts as no change of the run. */
public record RecordFiles(RunContext context) {

  /** Returns the deletions of those records that a host has. The facts have all their lines. */
  public static List<Resource> deletions(Facts facts, List<String> paths) {
    List<Resource> deletions = new ArrayList<>();
    for (String path : paths) {
      Optional<String> text = facts.answer(FileLines.all(path)).optionalText();
      text.ifPresent(lines -> deletions.add(new File.Reverted(path, lines + "\n")));
    }
    return deletions;
  }

  /** Changes records, with one request to each host. */
  public void apply(List<Map<String, Resource>> records) {
    if (!context.report(attempt(records))) {
      throw new RunAbortedException("the cluster's records cannot be written");
    }
  }

  /** Changes records, and returns the failures without reporting them. */
  List<Event.Failed> attempt(List<Map<String, Resource>> records) {
    Map<String, List<Resource>> changes = new TreeMap<>();
    for (Map<String, Resource> each : records) {
      each.forEach(
          (host, change) -> changes.computeIfAbsent(host, key -> new ArrayList<>()).add(change));
    }
    List<Event.Failed> failures = Collections.synchronizedList(new ArrayList<>());
    HostExecutor executor = context.executor();
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    changes.forEach((host, own) -> {
      Session.ResourceListener listener =
          (index, drift, millis, error) -> {
            if (error != null) {
              failures.add(
                  new Issue(
                          own.get(index).id().replaceFirst("^[^/]*(?=/)", "")
                              + " cannot be changed",
                          error,
                          "Fix the cause, then run the command again.")
                      .failure(host));
            }
          };
      ends.add(executor.start(() -> context.sessionPool().apply(host, own, listener)));
    });
    HostExecutor.awaitAll(ends);
    return failures;
  }
}
