/** Scenarios (a group, its network and its faults) and the parser of their YAML files. */
@NullMarked
package dev.fusebox.lab.sim.scenario;

import org.jspecify.annotations.NullMarked;
