package io.groundwork.controller.command.restore;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.BackupFile;
import io.groundwork.controller.command.backup.EtcdExport;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.cluster.EtcdRestore;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Saves the state that a restore of etcd replaces.
 *
 * @param file the backup that is restored
 */
record PresentEtcd(RunContext context, BackupFile file) {
  /** Writes a backup with which the same command undoes the restore, if etcd still answers. */
  void save(PlanContext hosts, String aside) {
    context.note(
        null,
        KubeNode.NAME,
        "each control plane keeps its present data in " + EtcdQuery.SNAPSHOTS + "/" + aside);
    QueryResult<EtcdExport> taken = EtcdExport.take(context, hosts);
    if (!taken.isAnswered()) {
      context.note(
          null, KubeNode.NAME, "the present state has no snapshot besides: " + taken.why());
      return;
    }
    Inventory inventory = hosts.inventory();
    Path beside =
        Files.isWritable(file.path().resolveSibling(""))
            ? file.path()
            : inventory.file().toAbsolutePath();
    Path path = beside.resolveSibling(inventory.cluster() + "-" + aside + ".tar.gpg");
    try (EtcdExport export = taken.answer()) {
      new BackupFile(path, file.passphrase())
          .write(
              new Backup(
                  inventory.cluster(),
                  Instant.now().truncatedTo(ChronoUnit.SECONDS),
                  context.runInputs().runInfo().version(),
                  Backup.Folder.NONE,
                  null,
                  export.etcd(),
                  List.of("all but etcd and its keys"),
                  List.of()),
              export);
    } catch (IOException e) {
      throw context.refuse(
          null,
          EtcdRestore.REFUSED,
          "the present state cannot be saved as " + path + ": " + ErrorMessages.describe(e),
          "Nothing was changed. Put the backup into a folder with room that you can write, then run the command again.");
    }
    context.note(
        null,
        KubeNode.NAME,
        "the present state is saved. To go back to it: groundwork restore "
            + ShellWords.word(path.toString())
            + " --etcd");
  }
}
