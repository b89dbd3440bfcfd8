/** What resources do with files, directories and their owners. */
@NullMarked
package io.groundwork.agent.resource.files;

import org.jspecify.annotations.NullMarked;
