package io.groundwork.agent.resource;

import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** One resource of each type that keeps a record on the node, as in the samples of format 1. */
final class RecordedResources {
  static final String HOSTS = "127.0.0.1 localhost\n127.0.1.1 node1.lab node1\n";
  private static final byte[] IMAGES = {0x7f, 'E', 'L', 'F'};

  static final List<Resource> ALL =
      List.of(
          new HostsFile(Map.of("10.77.0.11", List.of("node1"))),
          new Sysctl("net.core.somaxconn", "4096"),
          new Packages(
              "kubeadm",
              List.of(
                  Packages.Wanted.any("nfs-common"),
                  new Packages.Wanted("kubelet", "1.29.6", true))),
          new HugePages("never"),
          new SeLinux("enforcing", false),
          new SeLinux("enforcing", true),
          new Firewall(List.of("9092/tcp 10.77.0.11"), false),
          new Firewall(List.of("9092/tcp 10.77.0.11"), true),
          new KernelModule("br_netfilter", true),
          new SwapOff("Kubernetes wants none"),
          new FileBackup("/etc/own.conf"),
          new ContainerImages("images.tar", "sha512", Tarball.sha512(IMAGES), 4),
          new Group("zookeeper"),
          new ZooKeeperSuperUser(
              "/var/lib/groundwork/zookeeper/super", "/etc/super.cfg", "zookeeper"));

  private RecordedResources() {}

  /** Returns a machine to which all of them are applied. */
  static TempMachine machine(Path root) throws IOException {
    TempMachine machine = new TempMachine(root);
    // The bytes that name the sample's record are no archive, so the image starts as imported.
    machine.put(RecordStore.FOLDER + "/images/" + Tarball.sha512(IMAGES), "");
    machine.kubernetes.images.add("docker.io/lab/zookeeper:3.9");
    machine.put("/etc/hosts", HOSTS);
    Files.createDirectories(machine.at("/var/lib/groundwork/zookeeper"));
    LiveNode node = machine.node();
    for (Resource resource : ALL) {
      if (!(resource instanceof ContainerImages)) {
        resource.apply(node, resource.observe(node));
      }
    }
    return machine;
  }

  /** Creates the tree whose fingerprint the sample of an archive's record has. */
  static void unpackTool(TempMachine machine) throws IOException {
    machine.put("/opt/tool/1.0/bin/run", "#!/bin/sh\n");
    for (String path : List.of("/opt/tool/1.0/bin/run", "/opt/tool/1.0/bin")) {
      Files.setPosixFilePermissions(machine.at(path), PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.setLastModifiedTime(machine.at(path), FileTime.fromMillis(1_700_000_000_000L));
    }
  }
}
