package io.groundwork.controller.component;

import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.inventory.Host;
import java.util.Optional;

/** A component whose data can fill a disk, and that can free it again. */
public interface DiskRelief extends Component {
  /** Returns the reserve that a host keeps for that. */
  DiskReserve reserve(Host host);

  /**
   * Returns the work that frees full disks as the inventory says; empty if there is none. It comes
   * before the review of an install, which refuses a full disk.
   */
  Optional<Stage> relief(RunControl run, PlanContext hosts);
}
