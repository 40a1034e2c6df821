/**
 * The collections that hold the paths of znodes. ZooKeeper's own need six objects for the path and the name of each
 * znode; these share one array of UTF-8.
 */
package io.arkeeper.member.tree;
