package io.groundwork.controller.command.execution;

import io.groundwork.controller.command.bundle.BundleContents;
import io.groundwork.controller.command.bundle.BundleFolder;
import io.groundwork.controller.command.bundle.BundleFolder.Mode;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.report.Report;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;

/** Collects or checks an inventory's bundle, with the cache and the Groundwork of this machine. */
public record BundleRunner(Inventory inventory, Report report) {
  /** Creates or renews the bundle in a folder. */
  public void collect(Path path, Bundle.Selection selection) {
    var folder = new BundleFolder(path, selection, Mode.COLLECT, report);
    folder.collectAlone(() -> provide(folder));
  }

  /** Returns whether the bundle in a folder is complete. */
  boolean check(Path path, Mode mode) {
    return provide(new BundleFolder(path, null, mode, report));
  }

  private boolean provide(BundleFolder folder) {
    var downloads = new RunFactory.ReportedArchives(inventory, report).archives;
    return new BundleContents(inventory, folder, downloads).provide(LocalDirectories.home());
  }
}
