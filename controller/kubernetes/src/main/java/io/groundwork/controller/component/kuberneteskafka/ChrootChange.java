package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.report.Event.Finding;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refuses another path in ZooKeeper for brokers in pods, which would not start with their data. */
final class ChrootChange {
  /** The line ends with a line break, which JSON writes with a backslash. */
  private static final Pattern CHROOT =
      Pattern.compile("zookeeper\\.connect=[^/\\n]*?(/[A-Za-z0-9._/-]*)?(?:\\n|\\\\n)");

  private ChrootChange() {}

  static Optional<Finding> find(ClusterObjects objects, StatefulService service) {
    return chroot(service.manifest())
        .flatMap(wanted ->
            chroot(objects.configuration(service))
                .filter(present -> !present.equals(wanted))
                .map(present ->
                    ClusterObjects.refusal(
                        "the brokers have the path "
                            + present
                            + " in ZooKeeper, the inventory has "
                            + wanted,
                        "the cluster's topics are stored below the former path",
                        "Restore kubernetes-kafka.zookeeper. If the znodes are at the new path, delete the ConfigMap "
                            + service.name()
                            + " in the namespace "
                            + service.namespace()
                            + ", and run install.")));
  }

  private static Optional<String> chroot(String text) {
    Matcher line = CHROOT.matcher(text);
    return line.find()
        ? Optional.of(Objects.requireNonNullElse(line.group(1), "/"))
        : Optional.empty();
  }
}
