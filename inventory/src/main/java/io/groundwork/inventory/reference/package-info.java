/** Describes every setting for people, from the settings records. */
@NullMarked
package io.groundwork.inventory.reference;

import org.jspecify.annotations.NullMarked;
