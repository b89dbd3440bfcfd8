package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.MemberLogin;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.security.HostIdentity;

/**
 * Writes the command with which root on a member's host deletes a setting that the cluster stores.
 *
 * @param servers the addresses of that member, as the probe takes them
 */
public record StoredSettingCommand(String component, String servers) {
  private static final String ENCRYPTED = "SSL://";

  /** Returns the command for a setting of the process with this id, or of all processes. */
  public String delete(int id, Setting setting) {
    HostIdentity identity = new HostIdentity(component);
    String certificate =
        " --command-config <(printf '%s\\n' security.protocol=SSL ssl.keystore.type=PEM ssl.truststore.type=PEM"
            + (" ssl.keystore.location=" + identity.keyPath())
            + (" ssl.truststore.location=" + identity.authorityPath() + ")");
    return "kafka-configs.sh "
        + (component.equals(Broker.NAME) ? "--bootstrap-server " : "--bootstrap-controller ")
        + MemberLogin.addresses(servers).replace(ENCRYPTED, "")
        + (MemberLogin.listener(servers) == null ? "" : " --command-config YOUR_LOGIN")
        + (servers.startsWith(ENCRYPTED) ? certificate : "")
        + " --alter --entity-type brokers "
        + (setting.source() == Setting.Source.CLUSTER ? "--entity-default" : "--entity-name " + id)
        + " --delete-config "
        + setting.name();
  }
}
