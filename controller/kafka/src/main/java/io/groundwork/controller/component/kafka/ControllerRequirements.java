package io.groundwork.controller.component.kafka;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaControllerSettings;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.PlainPorts;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.controller.ControllerTakeover;
import io.groundwork.controller.component.kafka.process.Plugins;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.UnitSandbox;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;

/** What a controller needs of its host, and what must be read there. */
final class ControllerRequirements {
  private ControllerRequirements() {}

  static HostRequirements of(Inventory inventory, Host host) {
    KafkaControllerSettings settings = Controllers.settings(host);
    List<String> data = MetadataDirectory.withDataDir(settings);
    List<Host> peers = new ArrayList<>(inventory.with(Controllers.NAME));
    peers.addAll(inventory.with(Broker.NAME));
    HostRequirements requirements =
        new HostRequirements()
            .data(data, DataDirectory.Kind.MEMBER, Controllers.UNIT)
            .properties(settings.properties())
            .options(settings.jvmOptions())
            .heap(settings.heap().bytes())
            .waivers(List.of(DiskChecklist.DATA_PLACE))
            .inspect(ProgramDirectory.pathsToInspect(Broker.NAME))
            .request(new FactRequest.Locales())
            .inspect(StorageFormat.pathsToInspect(host))
            .inspect(List.of(ServiceUnit.enabledLink(Controllers.UNIT)))
            .request(UnitSandbox.requests(Controllers.UNIT, List.of(settings.dataDir())))
            .request(RunningProcess.requests(Controllers.UNIT, Controllers.PROPERTIES));
    RequiredPort plain = RequiredPort.tcp("the controller's port", settings.port()).from(peers);
    PlainPorts.require(requirements, inventory, host, plain);
    ControllerTakeover.require(requirements, inventory, host);
    HostRequirements withProbe =
        host.name().equals(Controllers.queryHost(inventory.with(Controllers.NAME)))
            ? requirements.probe()
            : requirements;
    // Without a broker the inventory is invalid, which the validation of kafka reports.
    return inventory.with(Broker.NAME).isEmpty()
        ? withProbe
        : Plugins.require(
            withProbe.archive(BrokerRequirements.archive(Controllers.kafka(inventory, host), host)),
            Controllers.kafka(inventory, host),
            host);
  }
}
