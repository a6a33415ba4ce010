@NullMarked
package dev.fusebox.e2e.life;

import org.jspecify.annotations.NullMarked;
