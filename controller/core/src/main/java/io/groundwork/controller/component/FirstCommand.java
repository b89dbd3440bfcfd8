package io.groundwork.controller.component;

import org.jspecify.annotations.Nullable;

/**
 * A command of Groundwork with which users can try what they have installed.
 *
 * @param input a word for its standard input; null if it reads none
 * @param arguments as a shell takes them, without the global options
 */
public record FirstCommand(String purpose, @Nullable String input, String arguments) {}
