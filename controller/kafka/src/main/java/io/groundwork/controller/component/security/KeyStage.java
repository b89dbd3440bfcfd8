package io.groundwork.controller.component.security;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a service shows and accepts. Members restart one at a time, so members of two
 * stages run together. That works only if one stage follows the other: a new generation beside the
 * former one, then the new one alone.
 *
 * @param used the generation of the service's own key
 * @param former a generation that is still accepted; null if there is none
 */
record KeyStage(KeyGeneration used, @Nullable KeyGeneration former) {
  static final KeyStage DIRECT = new KeyStage(KeyGeneration.DIRECT, null);

  /** The order in which a cluster passes the stages. */
  static final Comparator<KeyStage> ORDER =
      Comparator.<KeyStage>comparingInt(stage -> stage.used().number())
          .thenComparing(stage -> stage.former() == null);

  /** Returns the accepted generations, the newer one first. */
  List<KeyGeneration> accepted() {
    return former == null ? List.of(used) : List.of(used, former);
  }

  /** Returns the generation that all members accept during a rolling restart into this stage. */
  KeyGeneration oldest() {
    return former == null ? used : former;
  }
}
