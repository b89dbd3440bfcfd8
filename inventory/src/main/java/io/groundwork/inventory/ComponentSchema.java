package io.groundwork.inventory;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes a component to the inventory reader.
 *
 * @param name the key of its block, and of its role if it has one
 * @param settings its settings record, whose components have the annotation {@link Setting}
 * @param isRole whether hosts can list it under roles
 * @param isOnEveryHost whether it applies to every host without being listed (baseline, agent)
 * @param needs components that are also installed on a host with this one, before it
 * @param isDefault whether an inventory whose file has no block for it has it nevertheless; null if
 *     that does not depend on the inventory
 */
public record ComponentSchema(
    String name,
    Class<? extends Record> settings,
    boolean isRole,
    boolean isOnEveryHost,
    List<String> needs,
    @Nullable Predicate<Inventory> isDefault) {

  /** Describes a component that does not depend on the rest of the inventory. */
  public ComponentSchema(
      String name,
      Class<? extends Record> settings,
      boolean isRole,
      boolean isOnEveryHost,
      List<String> needs) {
    this(name, settings, isRole, isOnEveryHost, needs, null);
  }

  /** Returns the same component for inventories that have it only if their file has its block. */
  public ComponentSchema withoutDefault() {
    return isDefault == null
        ? this
        : new ComponentSchema(name, settings, isRole, isOnEveryHost, needs, _ -> false);
  }
}
