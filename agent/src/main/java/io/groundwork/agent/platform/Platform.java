package io.groundwork.agent.platform;

import java.util.Set;

/**
 * What a host offers to native programs.
 *
 * @param arch the processor, as printed by {@code uname -m}
 * @param libc for example {@code glibc 2.36}, or the output of ldd for other libraries; empty if
 *     unknown
 * @param missingLibraries shared libraries that were looked for and not found
 * @param cxxVersions the symbol versions of its libstdc++, such as CXXABI_1.3.7; empty if unknown
 */
public record Platform(
    String arch, String libc, Set<String> missingLibraries, Set<String> cxxVersions) {}
