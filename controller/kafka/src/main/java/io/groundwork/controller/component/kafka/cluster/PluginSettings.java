package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.inventory.Setting;
import org.jspecify.annotations.Nullable;

/** A jar on the class path of brokers and controllers, as the inventory names it. */
public record PluginSettings(
    @Setting(doc = "The jar: a path, or a file: or https: URL.", required = true) String file,
    @Setting(doc = "SHA-512 of the jar, in hex.") @Nullable String sha512,
    @Setting(doc = "SHA-256 of the jar, in hex.") @Nullable String sha256,
    @Setting(doc = DownloadPlace.DOC + " Default: Kafka's.") @Nullable DownloadPlace download) {}
