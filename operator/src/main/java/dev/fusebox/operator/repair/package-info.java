/** The planner: turns the state of groups into situations, asks the rules, and proposes one job at a time. Pure. */
@NullMarked
package dev.fusebox.operator.repair;

import org.jspecify.annotations.NullMarked;
