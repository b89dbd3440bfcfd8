package io.groundwork.controller.component;

import io.groundwork.controller.component.shared.service.ClusterRecord;
import io.groundwork.controller.engine.facts.InstalledHosts;
import io.groundwork.controller.engine.facts.InventoryHistory;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Plans for the inventories and hosts among the samples of a release. */
final class ReleasedCluster {
  private ReleasedCluster() {}

  static PlanContextBuilder of(Path inventory) throws IOException {
    return PlanContextBuilder.of(Files.readString(inventory))
        .set("/components/jdk/archive", "/dist/jdk.tar.gz")
        .set("/components/security/authority", ReleasedSamples.path("authority").toString());
  }

  /** Returns the sample's cluster, whose host answers every request for lines from its files. */
  static PlanContextBuilder installed(Path node) throws IOException {
    PlanContextBuilder cluster = of(node.resolveSibling("shop.yaml"));
    try (Stream<Path> files = Files.walk(node)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        cluster.facts("node1").file("/" + node.relativize(file), Files.readString(file));
      }
    }
    List<String> requests =
        new ArrayList<>(
            List.of(ClusterRecord.EVIDENCE, InstalledHosts.EVIDENCE, InventoryHistory.EVIDENCE));
    for (String component : cluster.host("node1").settings().keySet()) {
      requests.addAll(
          PlanContextBuilder.component(component)
              .requirements(cluster.inventory(), cluster.host("node1"))
              .evidencePaths());
    }
    for (String request : requests) {
      String[] parts = request.split("#", 2);
      Path file = Path.of(node + parts[0]);
      if (parts.length == 2 && Files.isRegularFile(file)) {
        List<String> lines =
            Files.readAllLines(file).stream().filter(line -> line.startsWith(parts[1])).toList();
        cluster.facts("node1").file(request, String.join("\n", lines));
      }
    }
    return cluster;
  }
}
