package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that docs/reference/nodes.md names every path that Groundwork writes to. There, a word in
 * capitals stands for any part of a name, and a directory that ends with a slash for all that it
 * contains.
 */
class DocumentedPathsTest {
  /** Where the example inventories, not Groundwork, have chosen to put data. */
  private static final String CHOSEN_BY_EXAMPLES = "/(data|nfs_share)(/.*)?";

  private final List<String> documented =
      Page.code(Page.read("docs/reference/nodes.md").prose()).stream()
          .filter(code -> code.startsWith("/"))
          .toList();

  @Test
  void everyPathOfAResourceIsNamed(@TempDir Path authority) {
    Set<String> planned = new TreeSet<>();
    for (PlanContextBuilder cluster : AllComponents.clusters(authority)) {
      for (Component component : AllComponents.components()) {
        if (!cluster.inventory().with(component.schema().name()).isEmpty()) {
          component.phases(cluster.planContext()).stream()
              .flatMap(DocumentedPathsTest::paths)
              .forEach(planned::add);
        }
      }
    }
    assertThat(planned).contains("/etc/kafka/host.pem", "/etc/systemd/system/kafka.service");
    assertThat(planned.stream().filter(path -> !path.matches(CHOSEN_BY_EXAMPLES) && !isNamed(path)))
        .as("paths to add to a table in docs/reference/nodes.md, each whole and in backticks")
        .isEmpty();
  }

  /** Finds what resources write by themselves: records, and files that carry Groundwork's name. */
  @Test
  void everyPathWithGroundworksNameIsNamed() {
    Set<String> starts = new TreeSet<>();
    for (String source : SourceFiles.ofControllerAnd("agent").values()) {
      starts.addAll(
          Page.matches("\"(/(?:etc|opt|run|var)/[\\w./-]*groundwork(?!-lab)[\\w./-]*)\"", source));
    }
    assertThat(starts).contains("/etc/sysctl.d/90-groundwork-");
    assertThat(starts)
        .as("paths, or their first parts, to add to a table in docs/reference/nodes.md")
        .filteredOn(start -> documented.stream().noneMatch(path -> path.startsWith(start)))
        .filteredOn(start -> !isNamed(start))
        .isEmpty();
  }

  private static Stream<String> paths(Phase phase) {
    return phase.resourcesByHost().values().stream()
        .flatMap(List::stream)
        .map(Resource::id)
        .map(id -> id.replaceFirst("^unit ", "unit /etc/systemd/system/"))
        .flatMap(id -> Page.matches(" (/[^ ,]+)", id).stream());
  }

  /** Returns whether the page names this path, or a path below it. */
  private boolean isNamed(String path) {
    return documented.stream()
        .flatMap(DocumentedPathsTest::patterns)
        .anyMatch(pattern -> path.matches(pattern));
  }

  /** Returns the patterns of a documented path and of the directories above it. */
  private static Stream<String> patterns(String documented) {
    String pattern = documented.replace(".", "\\.").replaceAll("[A-Z]{3,}", "[^/]+");
    Stream<String> parents =
        Stream.iterate(
            pattern, path -> !path.isEmpty(), path -> path.replaceFirst("/(\\[\\^/]|[^/])*$", ""));
    return documented.endsWith("/") ? Stream.concat(parents, Stream.of(pattern + ".*")) : parents;
  }
}
