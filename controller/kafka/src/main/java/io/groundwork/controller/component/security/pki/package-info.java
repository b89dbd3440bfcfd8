/** Reads keys and certificates in the forms in which other authorities hand them out. */
@NullMarked
package io.groundwork.controller.component.security.pki;

import org.jspecify.annotations.NullMarked;
