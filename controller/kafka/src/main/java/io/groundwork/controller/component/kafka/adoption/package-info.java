/** Reads a running cluster of another installation, and turns it into settings. */
@NullMarked
package io.groundwork.controller.component.kafka.adoption;

import org.jspecify.annotations.NullMarked;
