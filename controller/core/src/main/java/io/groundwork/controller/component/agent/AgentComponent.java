package io.groundwork.controller.component.agent;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;

import com.google.auto.service.AutoService;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defines the agent's settings, which apply to all hosts. It has no phases, because the agent's
 * runtime is built and uploaded before there is a session. For the same reason, its JDK is not one
 * of the archives that nodes request.
 */
@AutoService(Component.class)
public final class AgentComponent implements Component {
  private static final String NAME = "agent";

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, AgentSettings.class, false, true, List.of());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return List.of();
  }

  /**
   * Returns the JDK that the host's settings specify for the agent's runtime; null if there is
   * none.
   */
  public static @Nullable ArchiveSpec runtimeJdk(Host host) {
    if (!host.has(NAME)) {
      return null;
    }
    AgentSettings.RuntimeJdk jdk = host.settings(NAME, AgentSettings.class).runtimeJdk();
    return jdk == null
        ? null
        : new ArchiveSpec(
            NAME + ".runtime_jdk", null, jdk.archive(), jdk.sha512(), jdk.sha256(), host.name());
  }

  /** The settings of the agent in the inventory. */
  private record AgentSettings(
      @Setting(
              doc =
                  "JDK for the agent's runtime. Needed only for hosts that can run neither"
                      + " Groundwork's own JDK nor that of the component jdk.")
          @OnChange(value = NO_RESTART, see = "docs/reference/platforms.md#the-agents-java")
          @Nullable RuntimeJdk runtimeJdk) {

    /** The tarball of a JDK. */
    record RuntimeJdk(
        @Setting(doc = "Tarball of the JDK: a path, or a file: or https: URL.", required = true)
            String archive,
        @Setting(doc = "SHA-512 of the tarball, in hex.") @Nullable String sha512,
        @Setting(doc = "SHA-256 of the tarball, in hex.") @Nullable String sha256) {}
  }
}
