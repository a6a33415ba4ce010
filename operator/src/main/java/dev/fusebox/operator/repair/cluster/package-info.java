/**
 * What the plans of all groups know about the whole cluster at one review, such as its silent and its bad nodes.
 */
@NullMarked
package dev.fusebox.operator.repair.cluster;

import org.jspecify.annotations.NullMarked;
