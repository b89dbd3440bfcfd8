package io.groundwork.controller.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.explorer.Violation.Check;
import io.groundwork.controller.lab.Lab;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.IntNode;

class ExplorationTest {
  private static final List<World> WORLDS =
      List.of(World.named("kafka-4"), World.named("zookeeper-tls"));

  @TempDir private Path results;
  private final Set<String> broken = new HashSet<>();
  private final Set<String> refused = new HashSet<>();
  private final List<Step> taken = new ArrayList<>();

  /** Clusters that lose messages when the operator goes back after an install. */
  private final Exploration exploration =
      new Exploration(
          new Exploration.Worlds() {
            @Override
            public ExploredCluster open(World world) {
              if (broken.contains(world.name())) {
                throw new AssertionError("the hosts do not boot");
              }
              ScriptedCluster cluster = new ScriptedCluster();
              refused.forEach(command -> cluster.answer(command, 3));
              cluster.effect =
                  step -> {
                    taken.add(step);
                    if (step.kind().equals(StepGenerator.GO_BACK)
                        && cluster.journal.contains("clients")) {
                      throw new Violation(Check.DATA, "lost\nmessages");
                    }
                  };
              return cluster;
            }

            @Override
            public void saveLogs(Path file) {}

            @Override
            public void discard() {}
          },
          new PrintStream(OutputStream.nullOutputStream()));

  private List<Path> search(long seed, Path directory, int commands) throws Exception {
    taken.clear();
    return exploration.search(WORLDS, seed, directory, () -> taken.size() < commands);
  }

  @Test
  void itGoesOnAfterAFailureWhoseFileIsReplayedAndShortened() throws Exception {
    List<Path> failures = search(1, results, 60);
    assertThat(failures).hasSizeGreaterThan(1);

    Sequence longest =
        Collections.max(
            Sequence.readAll(results).values(),
            Comparator.comparingInt(each -> each.steps().size()));
    Path file = results.resolve("short.yaml");
    Sequence shortened =
        exploration.shorten(longest, exploration.replay(longest).orElseThrow(), file);

    assertThat(shortened.steps())
        .hasSizeLessThan(longest.steps().size())
        .last()
        .extracting(Step::kind)
        .isEqualTo(StepGenerator.GO_BACK);
    assertThat(Sequence.readAll(file)).containsValue(shortened);
  }

  @Test
  void aSequenceThatBeginsBehindEndsWithTheUpgradeTheFeaturesAndABoot() throws Exception {
    exploration.search(List.of(World.named("behind-tls")), 9, results, taken::isEmpty);

    assertThat(taken)
        .extracting(Step::kind)
        .endsWith("upgrade", "raise the features", "boot all hosts");
  }

  @Test
  void aClusterThatCannotGoOnIsAFailureAlsoInAReplay() {
    refused.add("reboot --boot-timeout 2m");

    assertThat(exploration.replay(new Sequence("behind", null, List.of())).orElseThrow().check)
        .isEqualTo(Check.FUTURE);
    assertThat(exploration.replay(new Sequence("kafka-4", null, List.of()))).isEmpty();
  }

  @Test
  void aSeedGivesTheSameSteps() throws Exception {
    search(2, results.resolve("first"), 10);
    List<Step> first = List.copyOf(taken);
    search(2, results.resolve("second"), 10);
    assertThat(taken).isEqualTo(first);
  }

  @Test
  void aLaterRunAddsItsStepsAndTriesOthers() throws Exception {
    search(3, results, 10);
    List<Step> first = List.copyOf(taken);
    search(3, results, 10);

    assertThat(taken).isNotEqualTo(first);
    List<String> steps = Files.readAllLines(results.resolve("steps.tsv"));
    assertThat(steps).hasSizeGreaterThanOrEqualTo(20);
    assertThat(results.resolve("report.txt"))
        .content()
        .startsWith("steps: " + steps.size() + " ")
        .contains("kafka-4=", "zookeeper-tls=", "after go back");
  }

  @Test
  void aWorldThatCannotBeInstalledIsGivenUp() throws Exception {
    broken.add("kafka-4");
    assertThat(search(4, results, 1))
        .extracting(file -> file.getFileName().toString())
        .containsExactly("explorer-kafka-4-1.yaml", "explorer-kafka-4-2.yaml");
    assertThat(taken).isNotEmpty();
  }

  @Test
  void anUntriedPairIsPreferred() throws Exception {
    Coverage coverage = new Coverage(results);
    for (String kind : StepGenerator.kindNames()) {
      coverage.add(
          new Coverage.Row("kafka-4", kind.equals("start") ? "reboot" : "stop", kind, 1, "exit 0"));
    }
    StepGenerator generator = new StepGenerator(5, coverage);
    List<Step> before = List.of(Yaml.parse("{kind: stop}", Step.class));

    // Without the preference, start would be one of sixty.
    assertThat(
            Stream.generate(() -> generator.next(before, WORLDS.get(0).installs()).kind())
                .limit(100))
        .filteredOn("start"::equals)
        .hasSizeGreaterThan(8);
  }

  @Test
  void theFirstInstallCarriesManyEditsButNoneThatWasRefused() throws Exception {
    InventoryVersion first = World.named("standby-tls").inventory();
    List<InventoryVersion> reviewed = new ArrayList<>();

    Step step =
        new StepGenerator(6, new Coverage(results))
            .manyEdits(
                first,
                edited ->
                    reviewed.add(edited) && edited.at("security").equals(first.at("security")));

    assertThat(reviewed).anyMatch(each -> !each.at("security").equals(first.at("security")));
    assertThat(step.edits().keySet())
        .hasSizeGreaterThan(3)
        .noneMatch(path -> path.startsWith("security"));
    assertThat(step.toString()).doesNotContain("<host>", "<number>");
  }

  @Test
  void aFailoverDoesNotEndASequenceThatHasJustBegun() throws Exception {
    StepGenerator generator = new StepGenerator(7, new Coverage(results));
    List<InventoryVersion> standby = World.named("standby").installs();
    List<Step> late = Collections.nCopies(9, Yaml.parse("{kind: stop}", Step.class));

    assertThat(Stream.generate(() -> generator.next(List.of(), standby).kind()).limit(200))
        .doesNotContain("failover");
    assertThat(Stream.generate(() -> generator.next(late, standby).kind()).limit(200))
        .contains("failover");
  }

  @Test
  void aDoubleFaultCostsDataOnlyWithThreeReplicas() throws Exception {
    InventoryVersion three = World.named("zookeeper").inventory();
    InventoryVersion two = three.with(Map.of("kafka/topics/orders/replicas", IntNode.valueOf(2)));

    assertThat(doubleFaults(three)).anyMatch(Fault::costsReplicas);
    assertThat(doubleFaults(two)).isNotEmpty().noneMatch(Fault::costsReplicas);
  }

  private List<Fault> doubleFaults(InventoryVersion inventory) throws Exception {
    StepGenerator generator = new StepGenerator(8, new Coverage(results));
    return Stream.generate(() -> generator.next(List.of(), List.of(inventory)).fault())
        .limit(200)
        .filter(fault -> fault != null && fault.second() != null)
        .toList();
  }

  @Test
  void goingBackRestoresTheEarlierInventoryExactly() {
    InventoryVersion from = World.named("standby-tls").inventory();
    InventoryVersion to = World.named("migration").inventory();
    assertThat(from.with(from.editsTo(to))).isEqualTo(to);
  }

  @Test
  void theStoredSequencesCanBeRead() throws Exception {
    assertThat(Sequence.readAll(Lab.sources().resolve("controller/explorer/sequences")).values())
        .allSatisfy(sequence -> assertThat(sequence.steps()).isNotEmpty());
  }

  @Test
  void theWayBackCanBeTakenPartByPart() {
    InventoryVersion first = World.named("kafka-4").inventory();
    InventoryVersion last = World.named("standby-tls").inventory();

    assertThat(last.editsByPartTo(first))
        .extracting(Map::keySet)
        .containsExactly(
            Set.of("/hosts/node1/roles"),
            Set.of("kafka-connect"),
            Set.of("security/authority", "security/encryption", "security/users"));
    assertThat(last.with(StepGenerator.goBack(last, first).edits())).isEqualTo(first);
  }
}
