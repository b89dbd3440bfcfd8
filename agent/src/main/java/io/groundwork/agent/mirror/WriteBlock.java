package io.groundwork.agent.mirror;

/**
 * Denies all users of a cluster to write to some topics, because clients have moved to another
 * cluster. It is stored among the cluster's rights.
 *
 * @param name tells the fail-over that has set it
 */
public record WriteBlock(String name, NamePatterns topics) {}
