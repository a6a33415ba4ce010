/** Judges a service by what really happened and by the stored conditions. It uses no class of the product. */
@NullMarked
package dev.fusebox.world.service.referee;

import org.jspecify.annotations.NullMarked;
