package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.Setting;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How the nodes reach a registry of images. */
public record RegistrySettings(
    @Setting(doc = "URL to try first. For plain HTTP, the registry's own.") @Nullable String mirror,
    @Setting(doc = "PEM file on your machine with its CA.") @Nullable String authority,
    @Setting(doc = "Login, which no mirror gets.") @Nullable String user,
    @Setting(doc = "Password or token of the user.") @Nullable Secret password,
    @Setting(doc = "NAME:TAG that every node pulls as proof.") @Nullable String testImage) {
  public Optional<Path> authorityFile(Inventory inventory) {
    Path folder = inventory.file().toAbsolutePath().resolveSibling("");
    return Optional.ofNullable(authority).map(file -> LocalPaths.resolve(file, folder));
  }
}
