package io.groundwork.controller.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The pages of the manual to which the console leads from a problem. */
public enum Runbook {
  BROKER("A broker is down", "docs/runbooks/runbook-broker.md"),
  DISK("A disk is full or dead", "docs/runbooks/runbook-disk.md"),
  QUORUM("The controllers have lost their quorum", "docs/runbooks/runbook-quorum.md"),
  CERTIFICATE("A certificate has expired", "docs/runbooks/runbook-certificate.md"),
  KEY("A key was stolen", "docs/runbooks/runbook-key.md"),
  SITE("The site is lost", "docs/runbooks/runbook-site.md");

  private final String title;
  private final String page;

  Runbook(String title, String page) {
    this.title = title;
    this.page = page;
  }

  /** Returns the runbook that a problem's line of status alone points to; null if there is none. */
  public static @Nullable Runbook of(StatusLine line) {
    if (line.subject().startsWith("mirror ")) {
      return line.text().startsWith("the source cannot be read") ? SITE : null;
    }
    return switch (line.component() + ": " + line.subject()) {
      case "kafka: log-dir-offline",
          "disks: data disk",
          "disks: data-gone",
          "disks: dead disk",
          "disks: hanging disk",
          "disks: system disk" ->
          DISK;
      case "kafka: away", "kafka: frozen", "kafka: crashed" -> BROKER;
      case "kafka-controller: one active controller",
          "kafka-controller: quorum-lost",
          "zookeeper: quorum-lost" ->
          QUORUM;
      case "kafka: not asked" -> line.text().startsWith("kafka-controller ") ? QUORUM : null;
      case "security: certificate", "security: clients-certificate", "security: authority" ->
          CERTIFICATE;
      case "security: retired-keys" -> KEY;
      default -> null;
    };
  }

  public String title() {
    return title;
  }

  /** Returns the page's path within a checkout or an installed release. */
  public String page() {
    return page;
  }

  /** Returns the page's Markdown, or why it cannot be read. */
  public String text() {
    try {
      return Files.readString(Path.of(System.getProperty("groundwork.checkout", "."), page));
    } catch (IOException e) {
      return "This installation's copy of " + page + " cannot be read: " + e;
    }
  }
}
