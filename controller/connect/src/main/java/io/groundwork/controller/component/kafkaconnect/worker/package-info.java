/** What a worker's host gets, and the gates of its start and restart. */
@NullMarked
package io.groundwork.controller.component.kafkaconnect.worker;

import org.jspecify.annotations.NullMarked;
