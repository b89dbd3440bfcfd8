/**
 * What brokers and controllers have in common: command line, listeners, properties, plug-ins and
 * the format of their directories.
 */
@NullMarked
package io.groundwork.controller.component.kafka.process;

import org.jspecify.annotations.NullMarked;
