package io.groundwork.inventory.read;

import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Set;

/**
 * Finds the files of the ssh block. A relative path starts at the current directory if the file is
 * there, and otherwise at the inventory, as all other paths do.
 */
final class LoginFiles {
  private static final Set<String> KEYS = Set.of("key", "known_hosts", "config");

  private final Path directory;

  LoginFiles(Path directory) {
    this.directory = directory;
  }

  /** Returns the block with absolute paths for the files that are only beside the inventory. */
  YamlMap resolve(YamlMap ssh) {
    return ssh.withValues(this::resolve);
  }

  private YamlNode resolve(String key, YamlNode value) {
    if (value instanceof YamlMap bastion) {
      return resolve(bastion);
    }
    if (key.equals("vagrant")
        && value instanceof YamlScalar folder
        && folder.kind() == YamlScalar.Kind.TEXT) {
      return vagrantFolder(folder);
    }
    return KEYS.contains(key) && value instanceof YamlScalar path && isOnlyBeside(path)
        ? path.withText(directory.resolve(path.text()).toString())
        : value;
  }

  /** A folder such as "." exists everywhere, so the one beside the inventory comes first. */
  private YamlNode vagrantFolder(YamlScalar folder) {
    try {
      Path beside = LocalPaths.resolve(folder.text(), directory);
      boolean isOnlyHere = !Files.exists(beside) && Files.exists(Path.of(folder.text()));
      return isOnlyHere ? folder : folder.withText(beside.toString());
    } catch (InvalidPathException e) {
      return folder; // Reported where the folder is needed.
    }
  }

  private boolean isOnlyBeside(YamlScalar path) {
    try {
      return path.kind() == YamlScalar.Kind.TEXT
          && !path.text().startsWith("~")
          && !Files.exists(Path.of(path.text()))
          && Files.isRegularFile(directory.resolve(path.text()));
    } catch (InvalidPathException e) {
      return false; // Reported where the file is needed.
    }
  }
}
