/** {@code ./fusebox demo}: breaks a member of a real group, and shows which members were notified, and when. */
@NullMarked
package dev.fusebox.measure.demo;

import org.jspecify.annotations.NullMarked;
