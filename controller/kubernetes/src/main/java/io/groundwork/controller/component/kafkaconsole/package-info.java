/** A web console for Kafka in a Kubernetes cluster. */
@NullMarked
package io.groundwork.controller.component.kafkaconsole;

import org.jspecify.annotations.NullMarked;
