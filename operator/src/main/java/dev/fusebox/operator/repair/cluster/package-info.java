/**
 * What the plans of all groups know about the whole cluster at one review, such as its silent and its bad nodes.
 *
 * <p>The <em>supervisor</em>, {@code fusebox-run}, starts and ends a pod's command.
 */
@NullMarked
package dev.fusebox.operator.repair.cluster;

import org.jspecify.annotations.NullMarked;
