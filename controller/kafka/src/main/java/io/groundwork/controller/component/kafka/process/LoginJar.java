package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.Directory;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Function;

/** Groundwork's classes for brokers and controllers. */
public record LoginJar(BinaryFile file) {
  public static final String DIRECTORY = "/opt/groundwork-login";
  public static final Directory FOLDER = new Directory(DIRECTORY, "root", "root", "0755", false);
  public static final String PRINCIPAL_BUILDER = "io.groundwork.login.OutsidePrincipalBuilder";
  public static final String TOKEN_VALIDATOR = "io.groundwork.login.TokenValidator";

  /**
   * Another name restarts the brokers. It changes with the sources only: each version of the
   * compiler makes other bytes of them, and a broker keeps reading the file that it has opened.
   */
  public static final String PATH = DIRECTORY + "/71edf3bb5585.jar";

  private static final Function<Inventory, LoginJar> READ = LoginJar::read;

  public static LoginJar of(Inventory inventory) {
    return inventory.once(READ);
  }

  @SuppressWarnings("UnusedVariable") // The inventory only keeps the result.
  private static LoginJar read(Inventory inventory) {
    Path jar = Path.of(System.getProperty("groundwork.home", ""), "agent", "groundwork-login.jar");
    try {
      byte[] bytes = Files.readAllBytes(jar);
      return new LoginJar(
          new BinaryFile(PATH, Base64.getEncoder().encodeToString(bytes), "root", "0644"));
    } catch (IOException e) {
      throw new UncheckedIOException(jar + " cannot be read; install Groundwork again", e);
    }
  }
}
