package io.groundwork.inventory;

import org.jspecify.annotations.Nullable;

/**
 * A machine as the command line names it.
 *
 * @param name derived from what the user typed
 * @param address null if ssh reaches it through a forwarded port, which tells no address
 * @param login what ssh connects to: the address, or an alias
 */
public record NamedHost(String name, @Nullable String address, String login) {}
