package io.groundwork.agent.query.handler;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ReinstallQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReinstallQueriesTest {
  @TempDir Path root;

  @Test
  void aVolumeOnAnArrayIsListedForLvmAndActivated() throws IOException {
    put(root, "/etc/lvm/devices/system.devices", "");
    List<String> run = new ArrayList<>();
    CommandRunner commands =
        (limit, argv) -> {
          if (argv.get(0).equals("blkid")) {
            return new CommandResult(
                0,
                run.isEmpty()
                    ? "DEVNAME=/dev/sdb\nTYPE=linux_raid_member"
                    : "DEVNAME=/dev/md127\nTYPE=LVM2_member");
          }
          run.add(String.join(" ", argv));
          return new CommandResult(run.size() == 1 ? 1 : 0, "md0 is incomplete");
        };

    assertThat(
            new ReinstallQueries(root, commands).answer(new ReinstallQuery.ActivateVolumes(1000)))
        .isEqualTo(new Answer.Text("mdadm failed: md0 is incomplete"));
    assertThat(run)
        .containsExactly(
            "mdadm --assemble --scan", "lvmdevices --adddev /dev/md127", "vgchange -ay");
  }

  @Test
  void aFailedRelabellingIsAFailure() {
    ReinstallQueries queries =
        new ReinstallQueries(root, (limit, argv) -> new CommandResult(1, argv.toString()));

    assertThat(queries.answer(new ReinstallQuery.Relabel(List.of("/data"), 1000)))
        .isEqualTo(new Answer.Failure("restorecon failed: [restorecon, -R, /data]", true));
  }
}
