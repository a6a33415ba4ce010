/** The threads and queues around the hub. They make no decisions. */
@NullMarked
package dev.fusebox.operator.loop;

import org.jspecify.annotations.NullMarked;
