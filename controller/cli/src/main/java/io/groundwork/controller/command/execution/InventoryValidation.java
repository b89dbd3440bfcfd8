package io.groundwork.controller.command.execution;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.RunEvent;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.SecretPrograms;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the inventory, validates it with every component, and reports all problems. */
final class InventoryValidation {
  private final Report report;
  private final ComponentRegistry componentRegistry;
  private final Purpose purpose;
  private List<String> ignored = List.of();
  private KeyAccess keys = KeyAccess.ALL;

  InventoryValidation(Report report, ComponentRegistry componentRegistry, Purpose purpose) {
    this.purpose = purpose;
    this.report = report;
    this.componentRegistry = componentRegistry;
  }

  /** Leaves out what components report about the setting whose place ends with these keys. */
  InventoryValidation ignoring(List<String> keys) {
    ignored = keys;
    return this;
  }

  InventoryValidation with(KeyAccess access) {
    keys = access;
    return this;
  }

  /**
   * Returns the inventory, or null if it has errors. Its secrets are masked from here on.
   *
   * @param checkFiles whether to warn of missing files; an installation reports them itself
   */
  @Nullable Inventory load(Path file, SecretPrograms programs, boolean checkFiles) {
    LoadResult result = read(file, programs, componentRegistry.schemas());
    if (result.hasErrors()) {
      result = withoutDefaults(file, programs, result);
    }
    Inventory draft = result.draft();
    if (draft != null) {
      report.add(new RunEvent.InventoryRead(draft.cluster()));
    }
    if (draft != null && !result.hasErrors()) {
      DownloadSettings.validate(draft, componentRegistry.components().values(), result.checks());
    }
    if (draft != null && !result.hasErrors() && checkFiles) {
      MissingFiles.report(draft, componentRegistry.components().values(), result.checks());
    }
    for (Problem problem : result.problems()) {
      report.add(new Event.ProblemFound(problem));
    }
    return result.hasErrors() ? null : result.inventory().withKeys(keys);
  }

  private LoadResult read(Path file, SecretPrograms programs, List<ComponentSchema> schemas) {
    LoadResult result = InventoryLoader.load(file, schemas, SecretSource.of(keys), programs);
    Inventory draft = result.draft();
    if (draft != null) {
      draft = draft.withKeys(keys);
      report.mask(InventorySecrets.mask(draft));
      for (Component component : componentRegistry.components().values()) {
        component.validate(draft, new OfCommand(ignored, purpose, result.checks()));
      }
      AcceptedLimitations.validate(draft, componentRegistry.components().values(), result.checks());
    }
    return result;
  }

  /**
   * Handles an inventory whose only fault is that the default encryption cannot work with it. It
   * describes an open cluster, which can be operated and repaired, but not installed.
   */
  private LoadResult withoutDefaults(Path file, SecretPrograms programs, LoadResult refused) {
    Inventory draft = refused.draft();
    if (draft == null
        || draft.with(SecuritySettings.NAME).isEmpty()
        || draft.content().hasBlock(SecuritySettings.NAME)) {
      return refused;
    }
    LoadResult open =
        read(
            file,
            programs,
            componentRegistry.schemas().stream().map(ComponentSchema::withoutDefault).toList());
    if (open.hasErrors()) {
      return refused;
    }
    refused
        .checks()
        .error(
            "the inventory does not state security.encryption, and the default, required, causes the other errors",
            "correct those; or, for a cluster that is open to everybody, add 'security: {encryption: none}' under components",
            "components");
    return purpose == Purpose.KEEP_CLUSTER ? open : refused;
  }

  /** Drops the problems of an ignored setting, and lets errors for install not stop a repair. */
  private record OfCommand(List<String> keys, Purpose purpose, Problems problems)
      implements Problems {
    @Override
    public void errorForInstall(String message, @Nullable String hint, String... place) {
      if (purpose == Purpose.FOLLOW_INVENTORY) {
        error(message, hint, place);
      } else {
        warning(message, hint, place);
      }
    }

    @Override
    public boolean isWritten(String... place) {
      return problems.isWritten(place);
    }

    @Override
    public void error(String message, @Nullable String hint, String... place) {
      if (counts(place)) {
        problems.error(message, hint, place);
      }
    }

    @Override
    public void warning(String message, @Nullable String hint, String... place) {
      if (counts(place)) {
        problems.warning(message, hint, place);
      }
    }

    @Override
    public void add(Problem problem) {
      problems.add(problem);
    }

    private boolean counts(String... place) {
      return keys.isEmpty()
          || !List.of(place)
              .subList(Math.max(0, place.length - keys.size()), place.length)
              .equals(keys);
    }
  }
}
