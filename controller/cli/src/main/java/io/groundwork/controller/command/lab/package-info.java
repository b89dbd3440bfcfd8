/** Labs of real hosts on this machine, and the demo that installs a cluster on one. */
@NullMarked
package io.groundwork.controller.command.lab;

import org.jspecify.annotations.NullMarked;
