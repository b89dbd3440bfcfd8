package io.groundwork.controller.component.nfs;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of NFS in the inventory. */
public record NfsSettings(
    @Setting(doc = "Directories that hosts with the role nfs export.", value = "[]")
        @OnChange(value = NO_RESTART, note = "Applied at once.", see = "docs/guides/nfs.md")
        List<ExportSetting> exports,
    @Setting(
            doc =
                "Versions that the server offers: 3, 4 or both. Version 3 gets fixed ports. Default:"
                    + " as the distribution sets them.",
            value = "[]")
        @OnChange(
            value = RESTART,
            of = "nfs-server",
            note = "Its clients wait for up to 90 s.",
            see = "docs/guides/nfs.md#serve-version-3")
        List<Integer> versions,
    @Setting(doc = "Number of the server's threads, from 1 to 8192. Default: as the host sets it.")
        @OnChange(
            value = NO_RESTART,
            note = "Applied at once.",
            see = "docs/guides/nfs.md#set-the-number-of-threads")
        @Nullable Integer threads) {

  /** An exported directory. */
  public record ExportSetting(
      @Setting(
              doc = "Absolute path of the directory; created if it is missing.",
              required = true,
              directory = true)
          @OnChange(
              value = NO_RESTART,
              note =
                  "The former directory keeps its files and is no longer exported, with a warning. Refused while a pod's claim uses it.",
              see = "docs/guides/nfs.md#remove-an-export")
          String path,
      @Setting(
              doc =
                  "Options as in exports(5), by client: an address, a network, a host name, or"
                      + " \"*\".",
              required = true)
          Map<String, List<String>> clients,
      @Setting(
              doc =
                  "Owner of the directory, a name or a uid. Default: unchanged; root for a new"
                      + " directory.")
          @OnChange(
              value = NO_RESTART,
              note = "Another owner for a directory with data is an error.",
              see = "docs/guides/nfs.md#let-pods-or-services-write")
          @Nullable String owner,
      @Setting(
              doc =
                  "Group of the directory, a name or a gid. Default: unchanged; root for a new"
                      + " directory.")
          @Nullable String group,
      @Setting(doc = "Mode of the directory, octal. Default: unchanged; 0755 for a new directory.")
          @Nullable String mode) {}
}
