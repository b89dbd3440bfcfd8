/** The connectors of the inventory: their settings, secrets, accounts and health. */
@NullMarked
package io.groundwork.controller.component.kafkaconnect.connectors;

import org.jspecify.annotations.NullMarked;
