package io.groundwork.inventory.tree;

import java.util.Set;

/**
 * The content of a YAML file.
 *
 * @param anchorKeys the keys of the root below which an anchor stands that an alias uses
 * @param nodes the number of nodes, with those that aliases stand for
 */
public record YamlDocument(YamlNode root, Set<String> anchorKeys, long nodes) {}
