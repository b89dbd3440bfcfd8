package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.Systemctl;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * A unit that starts at boot, whether it runs now or not. Example: kubeadm starts the kubelet only
 * after it has written its settings.
 *
 * @param unit for example kubelet.service
 */
public record EnabledUnit(String unit) implements Resource {
  private static final Set<String> ENABLED =
      Set.of("enabled", "static", "generated", "alias", "indirect");

  @Override
  public String id() {
    return "enabled " + unit;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new ServiceDisabled(unit));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    UnitState state = node.unit(unit);
    String seen = state.enabled().isEmpty() ? state.load() : state.enabled();
    Drift.Collector drift = new Drift.Collector();
    drift.compare("enabled", ENABLED.contains(seen) ? "enabled" : seen, "enabled");
    if (state.needReload()) {
      drift.add(Difference.described("reload", "systemd has loaded an older version", ""));
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (drift.has("reload") || node.unit(unit).needReload()) {
      Systemctl.reload(node);
    }
    if (drift.has("enabled")) {
      Systemctl.run(node, "enable", unit);
    }
  }
}
