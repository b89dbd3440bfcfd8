package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.resource.KafkaCertificate;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.inventory.Host;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The certificates that running Kafka processes show. They are renewed without a restart. */
public final class CertificatesInUse {
  private CertificatesInUse() {}

  /** Returns the certificates of a broker: for members, and for clients if these are given. */
  public static List<Resource> ofBroker(PlanContext planContext, Broker broker, String servers) {
    Host host = broker.host();
    SecuritySettings settings = KafkaListeners.settings(host);
    Optional<GivenCertificates> given = GivenCertificates.of(planContext.inventory());
    List<String> own = new ArrayList<>(List.of(KafkaListeners.CERTIFICATE));
    List<String> forClients = new ArrayList<>(List.of(KafkaListeners.SCRAM));
    broker.networks().stream()
        .filter(NetworkListener::isEncrypted)
        // A given certificate takes the place of a keystore in the listener's properties.
        .filter(network -> given.isPresent() || !hasOwn(broker, network, "ssl.keystore."))
        // These trust another authority, and follow below.
        .filter(network -> network.login() != ClientLogin.COMPANY_CERTIFICATE)
        .forEach(network -> forClients.add(network.name()));
    if (given.isEmpty()) {
      own.addAll(forClients);
    }
    HostIdentity identity = new HostIdentity(Broker.NAME);
    String ownFingerprint =
        identity.fingerprint(
            planContext, host, NetworkListener.names(host, planContext.facts(host)));
    List<Resource> certificates = new ArrayList<>();
    certificates.add(
        new KafkaCertificate(
            Broker.UNIT,
            host.address(),
            settings.certificatePort(),
            ownFingerprint,
            identity.acceptedNames(planContext, host),
            servers,
            false,
            broker.id(),
            lowerCase(own),
            identity.keyPath(),
            identity.acceptedPath(planContext)));
    given.ifPresent(folder ->
        certificates.add(
            new KafkaCertificate(
                Broker.UNIT,
                host.address(),
                settings.scramPort(),
                folder.fingerprint(host),
                "",
                servers,
                false,
                broker.id(),
                lowerCase(forClients),
                GivenCertificates.PATH,
                identity.acceptedPath(planContext))));
    boolean wereGiven = given.isEmpty() && GivenCertificates.wereGiven(planContext.facts(host));
    if (wereGiven) {
      // After a renewal the cluster has stored the path of the given one, which outlasts restarts.
      certificates.add(
          new KafkaCertificate(
              Broker.UNIT,
              host.address(),
              settings.scramPort(),
              ownFingerprint,
              "",
              servers,
              false,
              broker.id(),
              lowerCase(own),
              identity.keyPath(),
              identity.acceptedPath(planContext)));
    }
    for (NetworkListener network : broker.networks()) {
      boolean trustsCompany = network.login() == ClientLogin.COMPANY_CERTIFICATE;
      boolean trustsUsers = trustsUsers(broker, network);
      String shown;
      String key;
      if (given.isPresent() && (usesSasl(broker, network) || trustsCompany || trustsUsers)) {
        // The reload above includes most, but listeners take over a new file one after the other.
        shown = given.get().fingerprint(host);
        key = GivenCertificates.PATH;
      } else if (trustsUsers && hasOwn(broker, network, "ssl.keystore.")) {
        // It keeps its certificate, but must refuse the retired keys of users.
        shown = "";
        key = "";
      } else if (trustsUsers && wereGiven) {
        // A change of the users has stored the path of the given one for this listener alone.
        shown = ownFingerprint;
        key = identity.keyPath();
      } else {
        continue;
      }
      String users = trustsUsers ? identity.acceptedNames(planContext, host) : "";
      certificates.add(
          new KafkaCertificate(
              Broker.UNIT,
              network.address(),
              network.port(),
              shown,
              trustsCompany ? names(given.orElseThrow().authority()) : users,
              servers,
              false,
              broker.id(),
              lowerCase(List.of(network.name())),
              key,
              trustsCompany
                  ? GivenCertificates.AUTHORITY_PATH
                  : identity.acceptedPath(planContext)));
    }
    return certificates;
  }

  /** Checks whether clients log in to a listener with certificates that Groundwork has issued. */
  private static boolean trustsUsers(Broker broker, NetworkListener network) {
    return network.login() == ClientLogin.CERTIFICATE
        && !hasOwn(broker, network, "ssl.truststore.");
  }

  /** Checks whether a listener is encrypted as Groundwork does it, and asks for no certificate. */
  private static boolean usesSasl(Broker broker, NetworkListener network) {
    return network.login().protocol.equals("SASL_SSL") && !hasOwn(broker, network, "ssl.");
  }

  /** Checks whether the inventory sets a property of a listener that begins like this. */
  private static boolean hasOwn(Broker broker, NetworkListener network, String beginning) {
    String own = ListenerLines.prefix(network.name()) + beginning;
    return broker.settings().properties().keySet().stream().anyMatch(key -> key.startsWith(own));
  }

  /** Returns the certificate of a controller. */
  public static Resource ofController(
      PlanContext planContext, Controller controller, String servers) {
    HostIdentity identity = new HostIdentity(Controllers.NAME);
    return new KafkaCertificate(
        Controllers.UNIT,
        controller.host().address(),
        KafkaListeners.settings(controller.host()).controllerPort(),
        identity.fingerprint(planContext, controller.host(), List.of()),
        identity.acceptedNames(planContext, controller.host()),
        servers,
        true,
        controller.id(),
        lowerCase(List.of(KafkaListeners.ENCRYPTED_CONTROLLER)),
        identity.keyPath(),
        identity.acceptedPath(planContext));
  }

  private static List<String> lowerCase(List<String> listeners) {
    return listeners.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
  }

  /** Returns the names of certificates as a broker shows them to clients. */
  private static String names(String pem) {
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
          .stream()
          .map(each -> ((X509Certificate) each).getSubjectX500Principal().getName())
          .distinct()
          .sorted()
          .collect(Collectors.joining("; "));
    } catch (CertificateException e) {
      throw new IllegalStateException("the authority was valid a moment ago", e);
    }
  }
}
