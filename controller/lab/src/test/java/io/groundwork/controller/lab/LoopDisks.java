package io.groundwork.controller.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Data disks for containers: loop devices with ext4, which outlast a new root file system. */
public final class LoopDisks implements AutoCloseable {
  private final Lab lab;
  private final Path folder;
  private final List<String> devices = new ArrayList<>();

  public LoopDisks(Lab lab, Path folder) {
    this.lab = lab;
    this.folder = folder;
  }

  /** Gives a host a disk, and returns its device. */
  public String attach(String node) {
    String device =
        here(
            "truncate -s 8G $0; mkfs.ext4 -q -m 0 $0; losetup --find --show $0",
            folder.resolve(node + ".disk"));
    devices.add(device);
    lab.asRoot(node, "mknod " + device + " b " + here("stat -c '%Hr %Lr' $0", device));
    return device;
  }

  /**
   * Writes a program for {@code reinstall} that notes each of its calls. Its script has the
   * functions {@code on COMMAND}, {@code reimage [OPTION…]} and {@code hand_back}.
   */
  public String program(String script) throws IOException {
    Path file =
        Files.createTempFile(
            folder,
            "program",
            "",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    return Files.writeString(
            file,
            """
            #!/bin/bash -eu
            cd '%s'
            lab() { '%s/vagrant/nspawn/lab' --name %s "$@"; }
            on() { lab enter "$GROUNDWORK_HOST" bash -euc "$1"; }
            reimage() {
              lab reimage "$GROUNDWORK_HOST" "$@"
              for disk in $GROUNDWORK_KEEP_DISKS; do on "mknod $disk b $(stat -c '%%Hr %%Lr' "$disk")"; done
            }
            hand_back() { on 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub' >"$GROUNDWORK_HOST_KEY_FILE"; }
            echo "$GROUNDWORK_HOST" | tee -a calls
            %s
            """
                .formatted(folder, Lab.sources(), lab.directory().getFileName(), script))
        .toString();
  }

  /** Returns the hosts for which a program has run. */
  public List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  /** Runs a script on this machine, with one argument as $0. */
  public static String here(String script, Object argument) {
    return RunningCommand.start(Map.of(), List.of("bash", "-euc", script, argument.toString()))
        .await(Duration.ofMinutes(10))
        .expectExit(0)
        .text();
  }

  /** The kernel detaches each device when its host has unmounted it. */
  @Override
  public void close() {
    devices.forEach(device -> here("losetup --detach $0", device));
  }
}
