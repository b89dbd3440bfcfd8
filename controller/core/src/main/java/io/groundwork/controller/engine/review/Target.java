package io.groundwork.controller.engine.review;

import java.util.Set;

/**
 * What a command acts on for good. {@link ReviewCheck#INSTALLED} refuses only the differences
 * between the inventory and the hosts that concern it.
 *
 * @param hosts the names of those that are removed, reset or rebuilt
 * @param components those that are taken from them, or brought back
 */
public record Target(Set<String> hosts, Set<String> components, boolean deletesData) {}
