package io.groundwork.controller.command;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.engine.FakeSession;
import org.junit.jupiter.api.BeforeEach;

/** Simulated hosts that keep their record of each other between runs. */
abstract class HostRecordScenario {
  final ReviewScenario hosts = new ReviewScenario();

  @BeforeEach
  void keepWhatIsWritten() {
    for (FakeSession node : hosts.run.nodes.values()) {
      node.onApplied =
          node.onApplied.andThen(resource -> {
            if (resource instanceof File file && file.path().equals(InstalledHosts.PATH)) {
              node.facts.file(InstalledHosts.REQUEST, file.content());
            } else if (resource instanceof File file && file.path().equals(ClusterRecord.PATH)) {
              node.facts.file(ClusterRecord.REQUEST, file.content());
            } else if (resource.id().equals("no file " + InstalledHosts.PATH)) {
              node.facts.wipe(InstalledHosts.REQUEST);
            }
          });
    }
  }

  InstalledHosts copy(String host) {
    return InstalledHosts.of(hosts.node(host).facts.build());
  }
}
