/** Long sequences of faults, played to a job with Fusebox and to three rivals. lab/world/README.md describes them. */
@NullMarked
package dev.fusebox.world.life;

import org.jspecify.annotations.NullMarked;
