package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates a broker's log_dirs. Each method returns the problem, or null. */
final class LogDirectoryValidation {
  private LogDirectoryValidation() {}

  static @Nullable Violation directories(List<String> paths) {
    if (paths.isEmpty()) {
      return new Violation("log_dirs is empty", "set at least one path");
    }
    if (new HashSet<>(paths).size() < paths.size()) {
      return new Violation("log_dirs has a duplicate path", "list each path once");
    }
    for (String path : paths) {
      if (paths.stream().anyMatch(other -> path.startsWith(other + "/"))) {
        return new Violation(
            path + " is inside another log directory",
            "set directories beside each other: a broker takes every directory in its own for a partition");
      }
      Violation violation = SettingRules.directory(path);
      if (violation != null) {
        return violation;
      }
    }
    return null;
  }

  static @Nullable Violation zookeeperInside(Host host) {
    if (!host.has(ZooKeeper.NAME)) {
      return null;
    }
    String data = ZooKeeper.settings(host).dataDir();
    return Broker.settings(host).logDirs().stream()
            .anyMatch(path -> (data + "/").startsWith(path + "/"))
        ? new Violation(
            "ZooKeeper's data_dir " + data + " is inside a log directory",
            "set directories beside each other: a broker takes every directory in its own for a partition")
        : null;
  }
}
