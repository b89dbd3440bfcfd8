/** Persistent volumes of a Kubernetes cluster: exports over NFS, and directories of its nodes. */
@NullMarked
package io.groundwork.controller.component.kubernetesstorage;

import org.jspecify.annotations.NullMarked;
