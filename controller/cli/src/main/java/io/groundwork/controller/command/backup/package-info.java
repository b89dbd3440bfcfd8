/** Writes backups, and defines their format. */
@NullMarked
package io.groundwork.controller.command.backup;

import org.jspecify.annotations.NullMarked;
