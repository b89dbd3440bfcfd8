package io.groundwork.controller.lab;

import io.groundwork.controller.fixture.HostsYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A company's OAuth provider, KDC and authority on a host of the lab, and its clients on this
 * machine. Each client is a process that gets the company's names in an /etc/hosts of its own.
 */
public final class Company {
  public static final String HOST = "node3";

  /** The packages that the lab's hosts need for it. */
  public static final String PACKAGES = "krb5-kdc,krb5-admin-server";

  private static final Duration DOWNLOAD = Duration.ofMinutes(15);
  private static final Duration CLIENT = Duration.ofMinutes(2);
  private static final String AS_CLIENT =
      "mount --bind \"$1/hosts\" /etc/hosts; cd \"$2\"; [ ! -e client.env ] || . ./client.env; ";

  private final Lab lab;
  private final Path files;
  private final Path librdkafka;

  private Company(Lab lab, Path files, Path librdkafka) {
    this.lab = lab;
    this.files = files;
    this.librdkafka = librdkafka;
  }

  /** Starts the servers, and puts what the company hands out into a folder. */
  public static Company start(Lab lab, Path files) {
    Path programs = downloadLibrdkafka();
    script("start", lab.directory().getFileName().toString(), HOST, files.toString());
    return new Company(lab, files, programs);
  }

  /** Returns the folder of a current librdkafka. Debian's cannot use SCRAM with Kafka 4. */
  public static Path downloadLibrdkafka() {
    return Path.of(script("download"), "librdkafka");
  }

  private static String script(String name, String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, Lab.sources().resolve("vagrant/company").resolve(name).toString());
    return RunningCommand.start(Map.of(), command).await(DOWNLOAD).expectExit(0).text();
  }

  public String address() {
    return lab.inventory().get("/hosts/" + HOST + "/address");
  }

  String file(String name) {
    return files.resolve(name).toString();
  }

  /** Gives a cluster encryption with the company's certificates, and the password user alice. */
  public HostsYaml encrypt(HostsYaml inventory, String authority) {
    return inventory
        .set("/components/security/encryption", "required")
        .set("/components/security/authority", file(authority))
        .set("/components/security/certificates", file("certificates"))
        .set("/components/security/users/alice", "{administrator: true}");
  }

  /** Adds a listener and a user for each login of the company. */
  public HostsYaml addLogins(HostsYaml inventory) {
    String users = "/components/security/users/";
    return inventory
        .set("/components/kafka/listeners/sso", "{port: 9098, login: oauth}")
        .set(
            "/components/kafka/listeners/realm",
            "{port: 9099, login: kerberos, advertised: '{host}.example.test'}")
        .set("/components/kafka/listeners/apps", "{port: 9100, login: company-certificate}")
        .set(
            "/components/security/oauth",
            ("{issuer: 'https://%s:9443', audience: kafka, scope: kafka, authority: %s,"
                    + " test_client: {id: kafka-check, secret: '${file:%s}'}}")
                .formatted(address(), file("root.crt"), file("secret")))
        .set(
            "/components/security/kerberos",
            "{realm: EXAMPLE.TEST, kdcs: [%s], keytab: '%s'}"
                .formatted(address(), file("keytabs/{host}.keytab")))
        .set(users + "orders", "{login: oauth, topics: {orders: [read, write], made-*: [create]}}")
        .set(users + "etl", "{login: kerberos, topics: {orders: [read], made-*: [create]}}")
        .set(
            users + "billing",
            "{login: company-certificate, subject: 'CN=billing, OU=Apps, O=Example',"
                + " topics: {other: [read, write], made-*: [create]}}");
  }

  /** Runs {@code groundwork client} with what the company has issued, and returns the folder. */
  public Path client(HostsYaml inventory, String user) throws IOException {
    Path folder = Files.createTempDirectory(files, user);
    List<String> words = new ArrayList<>(List.of("client", user, "-o", folder.toString()));
    words.addAll(List.of("-i", inventory.write().toString()));
    words.addAll(
        switch (user) {
          case "orders" -> List.of("--secret-file", file("secret"));
          case "etl" -> List.of("--keytab", file("users.keytab"));
          case "billing" ->
              List.of("--certificate", file("billing.crt"), "--key", file("billing.key"));
          default -> List.of();
        });
    Groundwork.run(words.toArray(String[]::new)).expectExit(0);
    return folder;
  }

  /** Returns a copy of a client's folder in whose settings a text is replaced. */
  public Path changed(Path client, String text, String other) throws IOException {
    Path copy = Files.createTempDirectory(files, "changed");
    for (String name : List.of("client.properties", "librdkafka.properties", "client.env")) {
      if (Files.exists(client.resolve(name))) {
        Files.writeString(
            copy.resolve(name), Files.readString(client.resolve(name)).replace(text, other));
      }
    }
    return copy;
  }

  /** Returns what a Java client may do: {@link AclReport}. */
  public String javaClient(Path client) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String line =
        "exec \"$3\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC $KAFKA_OPTS -cp \"$4\" $5 .";
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return run(client, line, java, classPath, AclReport.class.getName()).expectExit(0).text();
  }

  /** Returns what kcat may do with the two topics, with conda-forge's librdkafka and kinit. */
  public List<String> kcat(Path client) {
    String line =
        """
        kcat() { PATH=$programs/bin:$PATH LD_LIBRARY_PATH=$programs/lib timeout 60 /usr/bin/kcat "$@"; }
        programs=$3
        export KRB5CCNAME=$PWD/tickets
        kcat -V | grep -q 'librdkafka 2.14' || exit 1
        for topic in orders other; do
          ! echo 'from kcat' | kcat -F librdkafka.properties -P -t $topic || echo "write $topic"
          [ -z "$(kcat -F librdkafka.properties -C -t $topic -o beginning -c 1 -e)" ] || echo "read $topic"
        done
        """;
    return run(client, line, librdkafka.toString()).expectExit(0).text().lines().toList();
  }

  private CommandOutput run(Path client, String line, String... further) {
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "bash", "-c"));
    command.addAll(List.of(AS_CLIENT + line, "client", files.toString(), client.toString()));
    command.addAll(List.of(further));
    return RunningCommand.start(Map.of(), command).await(CLIENT);
  }
}
