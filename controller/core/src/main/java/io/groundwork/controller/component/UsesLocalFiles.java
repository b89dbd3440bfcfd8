package io.groundwork.controller.component;

import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.util.List;

/**
 * A component whose settings name files on the operator's machine, other than archives. A backup
 * holds them.
 */
public interface UsesLocalFiles extends Component {
  /** Returns the files, and the folders whose files it reads, for a valid inventory. */
  List<Path> localFiles(Inventory inventory);

  /** Returns the inventories of other clusters that it reads. */
  default List<Path> otherInventories(Inventory inventory) {
    return List.of();
  }
}
