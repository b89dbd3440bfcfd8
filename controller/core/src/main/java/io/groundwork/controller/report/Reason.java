package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;

/**
 * Why something failed, according to the diagnosis of a node.
 *
 * @param host the host where it was observed
 * @param state the state of the unit and its port; empty if neither is concerned
 * @param cause the name of the known cause; empty if none was recognized
 * @param explanation what is wrong
 * @param nextStep what to do next; empty if unknown
 * @param line the log line of the software that shows it; may be empty
 */
public record Reason(
    @Unmasked String host,
    String state,
    @Unmasked String cause,
    @Json("means") @NodeOutput String explanation,
    @Json("do") String nextStep,
    @NodeOutput String line) {}
