/** The operator as one state machine, without threads, clocks or clients: facts and time go in, effects come out. */
@NullMarked
package dev.fusebox.operator.hub;

import org.jspecify.annotations.NullMarked;
