/** The machine itself: firewall, SELinux, time, kernel settings, disks. */
@NullMarked
package io.groundwork.controller.component.baseline;

import org.jspecify.annotations.NullMarked;
