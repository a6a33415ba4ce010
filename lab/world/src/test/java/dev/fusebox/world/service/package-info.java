/** Runs a clustered service with a hand-written FailureGroup, beside its twin without Fusebox. */
@NullMarked
package dev.fusebox.world.service;

import org.jspecify.annotations.NullMarked;
