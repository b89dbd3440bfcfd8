package io.groundwork.controller.component.security;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Issues certificates as a company's authority does. */
public final class SampleCompany {
  private SampleCompany() {}

  /** Writes authority.crt, a key and a certificate for each host, and those of CN=billing. */
  public static void issue(Path folder, Inventory inventory) throws IOException {
    Instant now = Instant.now();
    CertificateAuthority authority = CertificateAuthority.create("corporate", now);
    Files.writeString(folder.resolve("authority.crt"), authority.certificate());
    List<Subject> subjects =
        new ArrayList<>(List.of(Subject.user("billing", new AccountRenewal(0, 1))));
    for (Host host : inventory.hosts().values()) {
      List<String> names = List.of(host.address(), host.name() + ".example.com");
      subjects.add(new Subject(host.name(), "", names, 1));
    }
    for (Subject subject : subjects) {
      HostCertificate issued = authority.issue(subject, now);
      Files.writeString(folder.resolve(subject.name() + ".key"), issued.key());
      Files.writeString(folder.resolve(subject.name() + ".crt"), issued.certificate());
    }
  }
}
