/** The plug-ins of the workers, and the scan that precedes their use. */
@NullMarked
package io.groundwork.controller.component.kafkaconnect.plugins;

import org.jspecify.annotations.NullMarked;
