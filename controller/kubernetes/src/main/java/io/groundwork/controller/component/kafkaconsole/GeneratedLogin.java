package io.groundwork.controller.component.kafkaconsole;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.inventory.Inventory;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The console's login with the password that the Kubernetes cluster stores. */
public record GeneratedLogin(String namespace, String user) {
  private static final int KUBECTL_MILLIS = 20_000;
  private static final String PASSWORD = ".data.password";

  /** Returns it; empty if the inventory has no console, or gives its password. */
  public static Optional<GeneratedLogin> of(Inventory inventory) {
    return inventory.with(ConsoleManifest.NAME).stream()
        .findFirst()
        .map(host -> host.settings(ConsoleManifest.NAME, KafkaConsoleSettings.class))
        .filter(settings -> settings.password() == null)
        .map(settings -> new GeneratedLogin(settings.namespace(), settings.user()));
  }

  /** Reads the password on a control plane. It is empty if install has not generated one. */
  public QueryResult<String> password(NodeQueries nodeQueries, String controlPlane) {
    String selector = StatefulService.selector(ConsoleManifest.GENERATED);
    var query =
        new KubernetesQuery.Objects(
            "secrets", namespace, selector, List.of(PASSWORD), KUBECTL_MILLIS);
    return nodeQueries
        .ask(controlPlane, query)
        .map(found ->
            query.rows(found).stream().map(row -> row.text(PASSWORD)).findFirst().orElse(""))
        .map(found -> new String(Base64.getDecoder().decode(found), StandardCharsets.UTF_8));
  }
}
