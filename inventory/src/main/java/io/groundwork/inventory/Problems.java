package io.groundwork.inventory;

import org.jspecify.annotations.Nullable;

/**
 * Collects the problems of an inventory, so that all are reported together. A place in the file is
 * given by its keys from the top; if it does not exist, the nearest existing parent is reported.
 */
public interface Problems {

  /** Adds an error at the place with these keys, for example {@code hosts, node1, kafka, id}. */
  void error(String message, @Nullable String hint, String... place);

  /** Adds an error that must not hold up a repair, for which it is only a warning. */
  default void errorForInstall(String message, @Nullable String hint, String... place) {
    error(message, hint, place);
  }

  /** Adds a warning at the place with these keys. */
  void warning(String message, @Nullable String hint, String... place);

  /** Checks whether the file has this place; false if the inventory is not that of a file. */
  default boolean isWritten(String... place) {
    return false;
  }

  /** Adds a problem of another file that the inventory names. */
  void add(Problem problem);
}
