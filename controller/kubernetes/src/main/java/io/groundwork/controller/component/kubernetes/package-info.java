/** What the workloads in a Kubernetes cluster have in common: manifests, phases and gates. */
@NullMarked
package io.groundwork.controller.component.kubernetes;

import org.jspecify.annotations.NullMarked;
