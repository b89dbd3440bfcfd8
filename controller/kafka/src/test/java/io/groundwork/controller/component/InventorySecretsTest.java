package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;
import tools.jackson.core.io.JsonStringEncoder;

/** Masks secrets that are written to files in another form than in the inventory. */
class InventorySecretsTest {
  /** Properties files escape two of its characters, JSON also two, and one of them is the same. */
  private static final String SECRET = "Wört\\x\"y";

  private static final String LINE = PropertiesFormat.line("plugin.pin", SECRET);
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private String masked(String text) {
    cluster.set("/ssh/password", "'" + SECRET + "'");
    return InventorySecrets.mask(cluster.inventory()).apply(text);
  }

  @Test
  void aSecretIsMaskedInEachFileFormat() {
    assertThat(LINE).doesNotContain(SECRET);
    assertThat(masked("a " + SECRET + " b")).isEqualTo("a ******** b");
    assertThat(masked(LINE)).isEqualTo("plugin.pin=********");
    assertThat(masked(json(SECRET))).isEqualTo("********");
    assertThat(masked(json(LINE))).isEqualTo("plugin.pin=********");
  }

  private static String json(String text) {
    return String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(text));
  }

  @Test
  void aPlanShowsSwitchesAndAmountsBesideSecrets() {
    cluster.set("/components/kafka/properties/store.credentials.default", "true");
    cluster.set("/components/kafka/properties/store.secret", "geheim");
    cluster.set("/components/kafka/properties/log.preallocate", "true");
    File properties = cluster.file("/etc/kafka/server.properties", "kafka", "node1");
    String deleted = "remote.log.storage.system.enable=true\noffsets.retention.minutes=20160\n";

    assertThat(properties.shown(properties.content())).contains("log.preallocate=true");
    assertThat(properties.shown(deleted)).isEqualTo(deleted);
  }

  @Test
  void aPlanMasksTheOldAndTheNewValue() {
    cluster.set("/ssh/password", "'" + SECRET + "'");
    cluster.set("/components/kafka/properties/plugin.pin", "'" + SECRET + "'");
    File properties = cluster.file("/etc/kafka/server.properties", "kafka", "node1");

    assertThat(properties.content()).contains(LINE);
    assertThat(properties.shown(properties.content()))
        .contains("plugin.pin=********", "num.partitions=3")
        .doesNotContain("u00f6");
    assertThat(properties.shown("plugin.pin=1234\nnum.partitions=5\n"))
        .isEqualTo("plugin.pin=******** (another)\nnum.partitions=5\n");
  }
}
