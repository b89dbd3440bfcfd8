package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lists who may mount a server's exports, and with which further rights. */
final class ExportAdmissions {
  /** The rights that options give. Without its option, an export has the stricter default. */
  private static final Map<String, String> RIGHTS =
      Map.of(
          "rw", "write to ",
          "no_root_squash", "be root in ",
          "insecure", "use an unprivileged port for ");

  private ExportAdmissions() {}

  static List<Admission> of(Host host) {
    List<Admission> all = new ArrayList<>();
    for (ExportSetting export : NfsHosts.exports(host)) {
      String path = export.path();
      for (String client : export.clients().keySet()) {
        String who = client.equals("*") ? Admission.EVERYBODY : client;
        all.add(new Admission(who, "mount " + path, edit(path, client, _ -> null)));
        for (String option : export.clients().getOrDefault(client, List.of())) {
          if (RIGHTS.containsKey(option)) {
            UnaryOperator<Host> without =
                edit(path, client, old -> old.stream().filter(o -> !o.equals(option)).toList());
            all.add(new Admission(who, RIGHTS.get(option) + path, without));
          }
        }
      }
    }
    return all;
  }

  /** Changes the options of one client, or removes it if the function returns null. */
  private static UnaryOperator<Host> edit(
      String path, String client, Function<List<String>, @Nullable List<String>> options) {
    return host -> {
      List<ExportSetting> exports = new ArrayList<>();
      for (ExportSetting old : NfsHosts.exports(host)) {
        Map<String, List<String>> clients = new LinkedHashMap<>(old.clients());
        if (old.path().equals(path)) {
          clients.computeIfPresent(client, (_, present) -> options.apply(present));
        }
        exports.add(new ExportSetting(old.path(), clients, old.owner(), old.group(), old.mode()));
      }
      return SettingOverride.with(host, NfsHosts.NAME, "exports", exports);
    };
  }
}
