package io.groundwork.controller.command.execution;

import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.runtime.BuildVersion;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.read.InventoryFiles;
import io.groundwork.inventory.tree.InputLimit;
import java.io.IOException;
import java.nio.file.Path;

/** Adds the inventory and the versions to the support archive of a failed run. */
final class InventorySupportFiles {
  private InventorySupportFiles() {}

  /** Adds both files to the report. The report masks secrets, as in every event. */
  static void report(Path inventory, Report report) {
    report.add(new Event.SupportFile("inventory.yaml", inventory(inventory)));
    report.add(new Event.SupportFile("versions.txt", versions()));
  }

  private static String inventory(Path inventory) {
    try {
      StringBuilder text = new StringBuilder();
      for (Path file : InventoryFiles.list(inventory)) {
        text.append("# ")
            .append(file)
            .append('\n')
            .append(TextFile.read(file, InputLimit.BYTES.most()).text());
      }
      return text.toString();
    } catch (IOException e) {
      return "# The inventory could not be read again: " + e.getMessage() + "\n";
    }
  }

  static String versions() {
    return BuildVersion.text()
        + "\nJava "
        + System.getProperty("java.runtime.version")
        + ", "
        + System.getProperty("java.vendor")
        + "\n"
        + System.getProperty("os.name")
        + " "
        + System.getProperty("os.version")
        + ", "
        + System.getProperty("os.arch")
        + "\n";
  }
}
