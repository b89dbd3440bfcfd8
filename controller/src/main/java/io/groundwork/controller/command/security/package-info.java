/** What commands do about keys and accounts beyond applying a plan. */
@NullMarked
package io.groundwork.controller.command.security;

import org.jspecify.annotations.NullMarked;
