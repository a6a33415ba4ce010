/** Describes the detectors and their parameters, and builds a detector from command-line arguments. */
@NullMarked
package dev.fusebox.lab.detectors;

import org.jspecify.annotations.NullMarked;
