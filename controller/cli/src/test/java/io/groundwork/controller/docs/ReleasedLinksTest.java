package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the links that releases 1.4.0 to 1.6.0 print, and those that 1.3.0 writes into alert
 * rules. Users keep their rules, so a page that moves leaves one behind that forwards.
 */
class ReleasedLinksTest {
  @Test
  void theLinksIntoTheFoldersOfTheManualExist() throws IOException {
    assertThat(Files.readAllLines(ReleasedSamples.ofFifthRelease("links.txt")))
        .isNotEmpty()
        .allMatch(Page::exists);
    assertThat(Files.readAllLines(ReleasedSamples.ofSixthRelease("links.txt")))
        .isNotEmpty()
        .allMatch(Page::exists);
    assertThat(Files.readAllLines(ReleasedSamples.ofSeventhRelease("links.txt")))
        .isNotEmpty()
        .allMatch(Page::exists);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/connect.md#how-do-workers-restart",
        "docs/connectors.md#what-if-a-task-has-failed",
        "docs/mirror.md#is-the-standby-usable",
        "docs/runbook-broker.md",
        "docs/runbook-disk.md",
        "docs/runbook-quorum.md",
        "docs/runbook-site.md"
      })
  void theLinkOfAReleasedAlertLeadsToACurrentPage(String link) {
    assertThat(Page.exists(link)).as("whether %s exists", link).isTrue();
    assertThat(Page.read(link.split("#", 2)[0]).links()).isNotEmpty().allMatch(Page::isCurrent);
  }
}
