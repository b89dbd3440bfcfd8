package io.groundwork.controller.explorer;

import io.groundwork.controller.lab.HostLogs;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Installs each world once on a lab, and restores it from a snapshot after that. */
record LabWorlds(Lab lab) implements Exploration.Worlds {
  private static final String BLANK = "blank";

  /** Returns the world as it was installed, with some messages. */
  @Override
  public ExploredCluster open(World world) throws IOException {
    Workstation workstation = new Workstation(lab);
    Files.deleteIfExists(workstation.transcript());
    if (Files.exists(savedFolder(world.name()))) {
      restore(world.name());
    } else {
      erase(world);
      world.layout().ifPresent(this::makeByHand);
      for (InventoryVersion inventory : world.installs()) {
        install(inventory);
      }
      snapshot(world.name());
    }
    if (world.isStandby()) {
      awaitBrokers(World.source());
    }
    awaitBrokers(world.inventory());
    LabCluster cluster = new LabCluster(lab, world);
    cluster.checkClients(world.inventory(), install(world.inventory()));
    return cluster;
  }

  @Override
  public void saveLogs(Path file) throws IOException {
    Path transcript = new Workstation(lab).transcript();
    String name = file.getFileName().toString().replace(".yaml", "");
    if (Files.exists(transcript)) {
      Files.write(file.resolveSibling(name + ".log"), Files.readAllBytes(transcript));
      HostLogs.save(lab, name);
    }
  }

  @Override
  public void discard() {
    lab.close();
  }

  /** Leaves blank hosts, and for a standby its source. */
  void erase(World world) throws IOException {
    if (Files.exists(savedFolder(BLANK))) {
      restore(BLANK);
    } else {
      lab.up("5", "--repository");
      snapshot(BLANK);
    }
    if (world.isStandby()) {
      install(World.source());
    }
  }

  private void makeByHand(String layout) {
    RunningCommand.start(
            Map.of(),
            List.of(
                Lab.sources().resolve("vagrant/handmade/make").toString(),
                "--name",
                lab.directory().getFileName().toString(),
                layout,
                new Placeholders(lab).fill("<kafka-3-version>")))
        .await(Duration.ofMinutes(10))
        .expectExit(0);
  }

  private void awaitBrokers(InventoryVersion inventory) {
    for (String host : inventory.hostsWith("kafka")) {
      lab.awaitPort(
          new Placeholders(lab).fill("<" + host + ">:") + (inventory.hasTls() ? 9094 : 9092));
    }
  }

  private RunResult install(InventoryVersion inventory) throws IOException {
    RunResult install = new Workstation(lab).run(inventory, "install");
    if (install.exit() != 0) {
      throw new IllegalStateException("the world cannot be installed: " + install);
    }
    return install;
  }

  private void snapshot(String name) throws IOException {
    lab.script("snapshot", name).expectExit(0);
    replace(savedFolder(name), Files.createDirectories(new Workstation(lab).folder()));
  }

  private void restore(String name) {
    lab.script("restore", name).expectExit(0);
    replace(new Workstation(lab).folder(), savedFolder(name));
  }

  private Path savedFolder(String name) {
    return lab.directory().resolve("operator-" + name);
  }

  private static void replace(Path folder, Path original) {
    RunningCommand.start(
            Map.of(),
            List.of(
                "sh",
                "-ec",
                "rm -rf \"$0\"; cp -a \"$1\" \"$0\"",
                folder.toString(),
                original.toString()))
        .await(Duration.ofMinutes(1))
        .expectExit(0);
  }
}
