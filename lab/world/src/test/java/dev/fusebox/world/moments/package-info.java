/**
 * Collects statuses that the real operator has written, each with what was really the case then. The tests in {@code
 * testing/checks/views} show them in the plugin and the page.
 */
@NullMarked
package dev.fusebox.world.moments;

import org.jspecify.annotations.NullMarked;
