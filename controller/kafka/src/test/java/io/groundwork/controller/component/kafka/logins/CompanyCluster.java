package io.groundwork.controller.component.kafka.logins;

import io.groundwork.controller.component.security.SampleCompany;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Builds clusters with the logins of a company, in an installation that has the brokers' jar. */
public final class CompanyCluster implements BeforeEachCallback, AfterEachCallback {
  static final String SECURITY = "/components/security";
  static final String LISTENERS = "/components/kafka/listeners";
  static final String ISSUER = "https://login.example.com/realms/prod";

  private static final String HOME = "groundwork.home";
  private static final short AES = 18;

  private final Supplier<Path> folder;
  private String home;

  public CompanyCluster(Supplier<Path> folder) {
    this.folder = folder;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    home = System.setProperty(HOME, folder.get().toString());
    Files.writeString(Files.createDirectory(file("agent")).resolve("groundwork-login.jar"), "jar");
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (home == null) {
      System.clearProperty(HOME);
    } else {
      System.setProperty(HOME, home);
    }
  }

  Path file(String name) {
    return folder.get().resolve(name);
  }

  /** Returns three hosts with the company's certificates, but only Groundwork's own logins. */
  PlanContextBuilder withoutLogins() throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    SampleCompany.issue(folder.get(), cluster.inventory());
    cluster.set(
        SECURITY,
        "{encryption: required, authority: %s, certificates: %s, users: {alice: {}}}"
            .formatted(file("authority"), folder.get()));
    var _ = cluster.preflight("security");
    return cluster;
  }

  /** Returns the same with a listener and a user for each login. */
  PlanContextBuilder withLogins() throws IOException {
    PlanContextBuilder cluster = withoutLogins();
    for (String host : cluster.hosts()) {
      writeKeytab(host, "kafka/" + host + ".example.com@EXAMPLE.COM", AES);
    }
    return cluster
        .set(LISTENERS + "/sso", "{port: 9098, login: oauth}")
        .set(
            LISTENERS + "/realm",
            "{port: 9099, login: kerberos, advertised: '{host}.Example.com', advertised_port: 443}")
        .set(LISTENERS + "/apps", "{port: 9100, login: company-certificate}")
        .set(SECURITY + "/oauth", "{issuer: '" + ISSUER + "', audience: kafka}")
        .set(
            SECURITY + "/kerberos",
            "{realm: EXAMPLE.COM, kdcs: [dc1, 'dc2:750'], keytab: '" + file("{host}.keytab") + "'}")
        .set(
            SECURITY + "/users/orders",
            "{login: oauth, subject: 3f2a, topics: {orders: [write]}, quota: {write: 1MB/s}}")
        .set(SECURITY + "/users/etl", "{login: kerberos, topics: {orders: [read]}}")
        .set(
            SECURITY + "/users/billing",
            "{login: company-certificate, subject: 'CN = billing', groups: [billing]}");
  }

  /** Returns the same, installed and running. */
  public PlanContextBuilder running() throws IOException {
    PlanContextBuilder cluster = withLogins();
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    return cluster;
  }

  /** Writes a keytab with the gap of a removed entry, and one key. */
  void writeKeytab(String host, String principal, int type) throws IOException {
    String[] parts = principal.split("[/@]", -1);
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(entry);
    out.writeShort(2);
    for (String text : List.of(parts[2], parts[0], parts[1])) {
      out.writeUTF(text);
    }
    out.write(new byte[9]);
    out.writeShort(type);
    out.writeUTF("sixteen-byte-key");
    ByteBuffer keytab = ByteBuffer.allocate(entry.size() + 18);
    keytab.putShort((short) 0x0502).putInt(-8).putLong(0).putInt(entry.size());
    Files.write(file(host + ".keytab"), keytab.put(entry.toByteArray()).array());
  }
}
