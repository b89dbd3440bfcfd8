/** The topics of the inventory: their validation, their phases, and what changing them costs. */
@NullMarked
package io.groundwork.controller.component.kafka.topics;

import org.jspecify.annotations.NullMarked;
