package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Function;

/**
 * Groundwork's classes for brokers. The file is named after its digest, so that only other bytes
 * restart a broker.
 */
record LoginJar(BinaryFile file) {
  static final String DIRECTORY = "/opt/groundwork-login";
  static final String PRINCIPAL_BUILDER = "io.groundwork.login.OutsidePrincipalBuilder";
  static final String TOKEN_VALIDATOR = "io.groundwork.login.TokenValidator";

  private static final int SHORT = 12;
  private static final Function<Inventory, LoginJar> READ = LoginJar::read;

  static LoginJar of(Inventory inventory) {
    return inventory.once(READ);
  }

  @SuppressWarnings("UnusedVariable") // The inventory only keeps the result.
  private static LoginJar read(Inventory inventory) {
    Path jar = Path.of(System.getProperty("groundwork.home", ""), "agent", "groundwork-login.jar");
    try {
      byte[] bytes = Files.readAllBytes(jar);
      String path = DIRECTORY + "/" + HexDigest.sha256(bytes).substring(0, SHORT) + ".jar";
      return new LoginJar(
          new BinaryFile(path, Base64.getEncoder().encodeToString(bytes), "root", "0644"));
    } catch (IOException e) {
      throw new UncheckedIOException(jar + " cannot be read; install Groundwork again", e);
    }
  }
}
