/**
 * The operator as one state machine, without threads, clocks or clients: facts and time go in, effects come out.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 * The <em>supervisor</em>, {@code fusebox-run}, starts and ends a pod's command.
 */
@NullMarked
package dev.fusebox.operator.hub;

import org.jspecify.annotations.NullMarked;
