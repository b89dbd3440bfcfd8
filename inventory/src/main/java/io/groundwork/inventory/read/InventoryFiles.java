package io.groundwork.inventory.read;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the files of an inventory. */
public final class InventoryFiles {
  private InventoryFiles() {}

  /**
   * Returns the files of an inventory: the file itself, or all YAML files of a folder by name.
   *
   * @throws IOException if the folder cannot be read
   */
  public static List<Path> list(Path inventory) throws IOException {
    if (!Files.isDirectory(inventory)) {
      return List.of(inventory);
    }
    try (DirectoryStream<Path> found = Files.newDirectoryStream(inventory, "[!.]*.{yaml,yml}")) {
      List<Path> files = new ArrayList<>();
      found.forEach(files::add);
      files.sort(null);
      return files;
    }
  }
}
