/** The results of a run: times per fault, verdicts, burns and traffic, as JSON and as text. */
@NullMarked
package dev.fusebox.lab.sim.report;

import org.jspecify.annotations.NullMarked;
