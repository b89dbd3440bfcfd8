package io.groundwork.controller.ssh;

import io.groundwork.agent.platform.Platform;
import io.groundwork.controller.runtime.AgentRuntime;
import io.groundwork.controller.runtime.RuntimeProvider;
import io.groundwork.inventory.Host;

/** Provides the same runtime, which is built already, to every host. */
record OneRuntime(AgentRuntime runtime) implements RuntimeProvider {
  @Override
  public AgentRuntime firstChoice(Host host) {
    return runtime;
  }

  @Override
  public AgentRuntime of(Host host, Platform platform) {
    return runtime;
  }
}
