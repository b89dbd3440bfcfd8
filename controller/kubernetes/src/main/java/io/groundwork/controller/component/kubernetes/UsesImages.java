package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.Component;
import io.groundwork.inventory.Inventory;
import java.util.List;

/** A component whose pods need container images, which {@code bundle} collects. */
public interface UsesImages extends Component {
  /** Says where the names of its images are found. The inventory must have been validated. */
  List<ImageSource> images(Inventory inventory);
}
