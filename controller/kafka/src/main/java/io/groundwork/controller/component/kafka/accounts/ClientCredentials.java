package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.report.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What the company has issued to a client. Each part is null if it was not given.
 *
 * @param id of the client at the OAuth provider, if it is not the name of the user
 * @param secret has the client's secret at the OAuth provider
 * @param key belongs to the certificate; null if that file has both
 */
public record ClientCredentials(
    @Nullable String id,
    @Nullable Path secret,
    @Nullable Path keytab,
    @Nullable Path certificate,
    @Nullable Path key) {
  public static final ClientCredentials NONE = new ClientCredentials(null, null, null, null, null);

  /** Refuses files that belong to another kind of login, and those that are not there. */
  void requireFor(String user, UserSettings.Login login) {
    if (id != null && (login != UserSettings.Login.OAUTH || !id.matches("[!-~]+"))) {
      throw new InvalidInputException(
          "--client-id",
          "it needs a user with login: oauth, and an id without spaces",
          "Correct it, or leave it out.");
    }
    require("--secret-file", secret, login == UserSettings.Login.OAUTH, user, login);
    require("--keytab", keytab, login == UserSettings.Login.KERBEROS, user, login);
    boolean isCertificate = login == UserSettings.Login.COMPANY_CERTIFICATE;
    require("--certificate", certificate, isCertificate, user, login);
    require("--key", key, isCertificate, user, login);
    if (key != null && certificate == null) {
      throw new InvalidInputException("--key", "the certificate is missing", "Add --certificate.");
    }
  }

  private static void require(
      String option, @Nullable Path file, boolean fits, String user, UserSettings.Login login) {
    if (file != null && !fits) {
      throw new InvalidInputException(
          option, user + " has login: " + login.word() + ", which needs none", "Leave it out.");
    } else if (file != null && (!Files.isReadable(file) || Files.isDirectory(file))) {
      throw new InvalidInputException(option, file + " cannot be read", "Check the path.");
    }
  }
}
