/** The account and the files of the viewers' login. */
@NullMarked
package io.groundwork.agent.resource.viewers;

import org.jspecify.annotations.NullMarked;
