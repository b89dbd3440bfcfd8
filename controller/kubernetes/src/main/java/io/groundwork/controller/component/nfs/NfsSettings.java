package io.groundwork.controller.component.nfs;

import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of NFS in the inventory. */
public record NfsSettings(
    @Setting(doc = "Directories that hosts with the role nfs export.", value = "[]")
        List<ExportSetting> exports,
    @Setting(
            doc =
                "Versions that the server offers: 3, 4 or both. Version 3 gets fixed ports. Default:"
                    + " as the distribution sets them.",
            value = "[]")
        List<Integer> versions) {

  /** An exported directory. */
  public record ExportSetting(
      @Setting(
              doc = "Absolute path of the directory; created if it is missing.",
              required = true,
              directory = true)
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
          @Nullable String owner,
      @Setting(
              doc =
                  "Group of the directory, a name or a gid. Default: unchanged; root for a new"
                      + " directory.")
          @Nullable String group,
      @Setting(doc = "Mode of the directory, octal.", value = "0755") String mode) {}
}
