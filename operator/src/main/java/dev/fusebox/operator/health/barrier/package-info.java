/**
 * Keeps a job's old processes from running beside its new ones, which could overwrite each other's checkpoints. Each
 * attempt of a job to run is an epoch, in which {@code fusebox-run}, the supervisor, runs the job's command in every
 * pod. The fence computes until when a command of an ended epoch may still run, also in a pod that cannot be reached.
 * The barrier holds up the next epoch until then. Start at {@code Fence}; docs/develop/fence.md has the argument.
 */
@NullMarked
package dev.fusebox.operator.health.barrier;

import org.jspecify.annotations.NullMarked;
