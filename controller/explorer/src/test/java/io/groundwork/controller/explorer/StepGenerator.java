package io.groundwork.controller.explorer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Draws the next step. It prefers pairs of kinds that have not run, and kinds that have run rarely.
 */
final class StepGenerator {
  static final String GO_BACK = "go back";
  static final String WRONG_VALUE = "wrong value";

  private static final String MANY_EDITS = "many edits";
  private static final int EDITS_AT_ONCE = 10;
  private static final int NEW_PAIR_FACTOR = 20;
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final JsonNode WRONG_VALUES =
      Yaml.parse("[-1, '', no such, 99999999999, {a: b}]", JsonNode.class);
  private static final List<Fault.Type> INTERRUPTIONS =
      List.of(
          Fault.Type.KILL, Fault.Type.KILL, Fault.Type.KILL, Fault.Type.POWER, Fault.Type.NETWORK);
  private static final List<Fault.Type> SECOND_FAULTS =
      List.of(
          Fault.Type.POWER,
          Fault.Type.NETWORK,
          Fault.Type.STOP,
          Fault.Type.FREEZE,
          Fault.Type.CRASH,
          Fault.Type.UNMOUNT,
          Fault.Type.EMPTY);
  private static final Pattern FEW_REPLICAS = Pattern.compile("(\"replicas|factor)\":[12]\\b");

  /** Decides whether an inventory can be installed. */
  interface Review {
    boolean accepts(InventoryVersion inventory) throws IOException;
  }

  private final Random random;
  private final Coverage coverage;

  StepGenerator(long seed, Coverage coverage) {
    this.random = new Random(seed);
    this.coverage = coverage;
  }

  static List<String> kindNames() {
    return Stream.concat(StepKind.ALL.stream().map(StepKind::name), Stream.of(GO_BACK, WRONG_VALUE))
        .toList();
  }

  /**
   * Returns one install with edits of many kinds. An hour has too few steps to try each kind alone
   * in each world. An edit that the review refuses is dropped, or it would spare all the others.
   */
  Step manyEdits(InventoryVersion first, Review review) throws IOException {
    List<StepKind> kinds = new ArrayList<>(StepKind.ALL);
    kinds.removeIf(kind -> kind.alone() || !kind.commands().isEmpty());
    InventoryVersion accepted = first;
    for (int i = 0; i < EDITS_AT_ONCE; i++) {
      InventoryVersion present = accepted;
      kinds.removeIf(kind -> kind.choices(present).isEmpty());
      if (kinds.isEmpty()) {
        break;
      }
      StepKind kind = draw(kinds, MANY_EDITS);
      kinds.remove(kind);
      Step edit = new Step(kind.name(), any(kind.choices(present)), null, null, Map.of());
      InventoryVersion edited = present.with(withValues(edit, 0).edits());
      accepted = review.accepts(edited) ? edited : present;
    }
    return new Step(MANY_EDITS, first.editsTo(accepted), null, "install", Map.of());
  }

  /** Returns the step after these. The last of the inventories is the present one. */
  Step next(List<Step> before, List<InventoryVersion> inventories) {
    InventoryVersion present = inventories.get(inventories.size() - 1);
    List<StepKind> kinds = new ArrayList<>(StepKind.ALL);
    kinds.add(StepKind.of(GO_BACK, 12, inventories.stream().map(present::editsTo).toList()));
    kinds.add(StepKind.of(WRONG_VALUE, 3, wrongValues(present)));
    kinds.removeIf(kind -> !kind.canFollow(before) || kind.choices(present).isEmpty());
    StepKind kind = draw(kinds, Coverage.lastKind(before));

    String run = kind.commands().isEmpty() ? commandAfterEdit(present) : any(kind.commands());
    Fault fault = kind.fault();
    // A killed reinstall leaves its program running, which would wipe a host during a later step.
    if (fault == null
        && run != null
        && !run.matches("(plan|reinstall) .*")
        && random.nextInt(4) == 0) {
      // Most runs have few events, so early ones are more likely.
      fault =
          new Fault(
              any(INTERRUPTIONS), any(HOSTS), 1 + random.nextInt(1 + random.nextInt(40)), null);
    }
    Step step =
        withValues(
            new Step(kind.name(), edits(kind, kinds, present), fault, run, kind.then()),
            before.size());
    return kind.fault() != null && random.nextBoolean() ? withSecondFault(step, inventories) : step;
  }

  /**
   * Of two failing brokers, one loses its data only if a third has every message. Otherwise it can
   * be the last in the ISR, and the repair rightly demands --lose.
   */
  private Step withSecondFault(Step step, List<InventoryVersion> inventories) {
    Fault first = step.fault();
    String host = any(HOSTS.stream().filter(each -> !each.equals(first.host())).toList());
    boolean hasThreeReplicas =
        inventories.stream()
            .noneMatch(each -> FEW_REPLICAS.matcher(each.at("kafka").toString()).find());
    if (first.costsReplicas() && !hasThreeReplicas) {
      return step;
    }
    Fault second =
        any(
            SECOND_FAULTS.stream()
                .map(type -> new Fault(type, host, 0, null))
                .filter(each -> hasThreeReplicas || !each.costsReplicas())
                .toList());
    return new Step(
        step.kind(),
        step.edits(),
        new Fault(first.type(), first.host(), first.event(), second),
        step.run(),
        step.then());
  }

  private Step withValues(Step step, int stepsBefore) {
    // Groundwork itself raises the renewal of a user who returns, so the numbers leave room for
    // that.
    String number = String.valueOf(10 * (stepsBefore + 1));
    return Yaml.parse(
        Yaml.text(step).replace("<host>", any(HOSTS)).replace("<number>", number), Step.class);
  }

  /** Returns an install of another inventory. */
  static Step goBack(InventoryVersion present, InventoryVersion earlier) {
    return new Step(GO_BACK, present.editsTo(earlier), null, "install", Map.of());
  }

  /** A command may meet an edit that is not installed, preferably one of what it acts on. */
  private Map<String, JsonNode> edits(
      StepKind kind, List<StepKind> kinds, InventoryVersion present) {
    Map<String, JsonNode> own = any(kind.choices(present));
    List<StepKind> editing = kinds.stream().filter(each -> each.commands().isEmpty()).toList();
    List<StepKind> related = editing.stream().filter(kind::isRelatedTo).toList();
    if (!own.isEmpty() || kind.fault() != null || random.nextInt(related.isEmpty() ? 5 : 2) > 0) {
      return own;
    }
    return any(any(related.isEmpty() ? editing : related).choices(present));
  }

  private StepKind draw(List<StepKind> kinds, String previous) {
    double[] weights = kinds.stream().mapToDouble(kind -> weight(kind, previous)).toArray();
    double left = random.nextDouble(Arrays.stream(weights).sum());
    int index = 0;
    while (index < weights.length - 1 && left >= weights[index]) {
      left -= weights[index++];
    }
    return kinds.get(index);
  }

  private double weight(StepKind kind, String previous) {
    double weight = kind.weight() / (1 + (double) coverage.count(kind.name()) / kind.weight());
    return coverage.hasTried(previous, kind.name()) ? weight : weight * NEW_PAIR_FACTOR;
  }

  /** Returns null for an edit that is left for the next step's command to meet. */
  private @Nullable String commandAfterEdit(InventoryVersion present) {
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> null;
      case 3 -> "install --limit " + any(HOSTS);
      case 4 ->
          "install --only "
              + any(
                  Stream.of("kafka", "kafka-controller", "zookeeper", "kafka-connect")
                      .filter(present::has)
                      .toList());
      case 5 -> "install <plan>";
      default -> "install";
    };
  }

  /** Spoils one single value. Addresses are spared, so that no run leaves the lab. */
  private List<Map<String, JsonNode>> wrongValues(InventoryVersion present) {
    JsonNode wrong = WRONG_VALUES.get(random.nextInt(WRONG_VALUES.size()));
    return StepKind.ALL.stream()
        .flatMap(kind ->
            kind.when().stream().allMatch(present::has) && kind.part() == null
                ? kind.edits().stream()
                : Stream.empty())
        .flatMap(edits -> edits.entrySet().stream())
        .filter(edit ->
            edit.getValue().isValueNode()
                && !edit.getValue().isNull()
                && !edit.getValue().asString("").contains("<node"))
        .map(edit -> Map.of(edit.getKey(), wrong))
        .distinct()
        .toList();
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
