/**
 * Keeps the repairs of a model server from taking all its replicas at once.
 */
@NullMarked
package dev.fusebox.operator.repair.replica;

import org.jspecify.annotations.NullMarked;
