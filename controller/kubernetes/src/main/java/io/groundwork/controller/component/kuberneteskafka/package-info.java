/** A Kafka cluster in a Kubernetes cluster. */
@NullMarked
package io.groundwork.controller.component.kuberneteskafka;

import org.jspecify.annotations.NullMarked;
