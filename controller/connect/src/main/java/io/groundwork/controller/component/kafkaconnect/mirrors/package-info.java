/** Mirrors from other clusters: their connectors, their verification, and the fail-over. */
@NullMarked
package io.groundwork.controller.component.kafkaconnect.mirrors;

import org.jspecify.annotations.NullMarked;
