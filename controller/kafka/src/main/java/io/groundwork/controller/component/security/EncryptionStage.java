package io.groundwork.controller.component.security;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * How far a cluster has switched to encrypted connections. Members restart one at a time, so
 * members of two stages run together. That works only if one stage follows the other.
 */
@SuppressWarnings("EnumOrdinal") // The stages are passed in their order.
public enum EncryptionStage {
  /** There are only unencrypted connections. */
  OFF,
  /** Members accept encrypted connections, too. */
  OFFERED,
  /** Members use encrypted connections among themselves. Clients can use either. */
  PREFERRED,
  /** There are only encrypted connections. */
  REQUIRED;

  /** Checks whether members accept encrypted connections. */
  public boolean isEncrypted() {
    return this != OFF;
  }

  /** Checks whether members accept unencrypted connections. */
  public boolean isPlain() {
    return this != REQUIRED;
  }

  /** Checks whether members use encrypted connections among themselves. */
  public boolean isPreferred() {
    return compareTo(PREFERRED) >= 0;
  }

  /**
   * Returns the stage that a cluster is in: the one of the member that is farthest from the wanted
   * stage.
   *
   * @param members the stages of the running members; a cluster without any begins as wanted
   */
  public static EncryptionStage present(
      Collection<EncryptionStage> members, EncryptionStage wanted) {
    return members.stream()
        .max(Comparator.comparingInt(stage -> Math.abs(stage.ordinal() - wanted.ordinal())))
        .orElse(wanted);
  }

  /**
   * Returns the intermediate changes on the way from one stage to another, in their order.
   *
   * @param change creates a change from its first and its second stage
   */
  public static <T> List<T> steps(
      EncryptionStage present,
      EncryptionStage wanted,
      BiFunction<EncryptionStage, EncryptionStage, T> change) {
    List<T> steps = new ArrayList<>();
    EncryptionStage reached = present;
    for (EncryptionStage next : present.stagesBefore(wanted)) {
      steps.add(change.apply(reached, next));
      reached = next;
    }
    return steps;
  }

  /** Describes a change of a cluster to this stage for display. */
  public String describeChangeFrom(EncryptionStage present) {
    return switch (this) {
      case OFF -> "closing the TLS connections";
      case OFFERED ->
          present.isPreferred()
              ? "members no longer use TLS connections among themselves"
              : "members accept TLS connections, too";
      case PREFERRED ->
          present.isPlain()
              ? "members use TLS connections among themselves"
              : "members accept plaintext connections, too";
      case REQUIRED -> "closing the plaintext connections";
    };
  }

  /** Returns the stages between this and another one, in the order in which they are passed. */
  List<EncryptionStage> stagesBefore(EncryptionStage wanted) {
    List<EncryptionStage> between = new ArrayList<>();
    int step = Integer.signum(wanted.ordinal() - ordinal());
    for (int i = ordinal() + step; step != 0 && i != wanted.ordinal(); i += step) {
      between.add(values()[i]);
    }
    return between;
  }
}
