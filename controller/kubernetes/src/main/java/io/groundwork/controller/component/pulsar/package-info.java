/** Apache Pulsar in a Kubernetes cluster, installed with its Helm chart. */
@NullMarked
package io.groundwork.controller.component.pulsar;

import org.jspecify.annotations.NullMarked;
