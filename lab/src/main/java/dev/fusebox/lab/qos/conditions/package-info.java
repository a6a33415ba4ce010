/** The conditions of an experiment: send times, process stalls, and the loss and delay of links. */
@NullMarked
package dev.fusebox.lab.qos.conditions;

import org.jspecify.annotations.NullMarked;
