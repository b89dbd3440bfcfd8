/** Encryption, certificates and accounts of the clusters. */
@NullMarked
package io.groundwork.controller.component.security;

import org.jspecify.annotations.NullMarked;
