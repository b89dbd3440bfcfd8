package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import java.util.List;
import java.util.stream.Stream;

/** A component that gives exports to pods as their volumes. It is asked whatever the roles are. */
public interface VolumeProvider extends Component {
  /** A claim, as NAMESPACE/NAME, that is bound to a directory of an NFS server. */
  record NfsClaim(String name, String server, String path) {}

  /** Returns the claims; none if their cluster does not answer. */
  List<NfsClaim> nfsClaims(PlanContext planContext, NodeQueries nodeQueries);

  static Stream<VolumeProvider> all(PlanContext planContext) {
    return Components.of(planContext.inventory()).stream()
        .filter(VolumeProvider.class::isInstance)
        .map(VolumeProvider.class::cast);
  }
}
