/** Fails over to the cluster that receives a mirror, and removes mirrors. */
@NullMarked
package io.groundwork.controller.command.mirror;

import org.jspecify.annotations.NullMarked;
