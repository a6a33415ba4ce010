/** The worker: reads again, asks the rules again, records the action, and sends its request. */
@NullMarked
package dev.fusebox.operator.worker;

import org.jspecify.annotations.NullMarked;
