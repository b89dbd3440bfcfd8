/** A ZooKeeper ensemble in a Kubernetes cluster. */
@NullMarked
package io.groundwork.controller.component.kuberneteszookeeper;

import org.jspecify.annotations.NullMarked;
