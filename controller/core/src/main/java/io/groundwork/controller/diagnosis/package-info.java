/** Recognizes known causes of failures in log messages. */
@NullMarked
package io.groundwork.controller.diagnosis;

import org.jspecify.annotations.NullMarked;
