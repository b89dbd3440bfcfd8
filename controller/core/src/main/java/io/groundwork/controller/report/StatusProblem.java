package io.groundwork.controller.report;

import io.groundwork.agent.annotation.NodeOutput;
import java.util.List;

/**
 * A line of {@code status} that needs attention.
 *
 * @param line has its next step
 * @param effects what follows from it, each in a few words
 * @param runbook the page of the manual; empty if there is none
 */
public record StatusProblem(StatusLine line, @NodeOutput List<String> effects, String runbook) {}
