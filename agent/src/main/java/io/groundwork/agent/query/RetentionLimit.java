package io.groundwork.agent.query;

/**
 * What a partition keeps.
 *
 * @param sinceMillis the time from which it keeps messages; 0 for all
 */
public record RetentionLimit(long sinceMillis, long bytes) {}
