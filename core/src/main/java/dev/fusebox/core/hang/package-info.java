/**
 * Detects that a job has stopped, and names the member that the others wait for. The application's own traffic is the
 * heartbeat. {@code OwnActivity} condenses one member's connections into an {@code Activity}; {@code HangDetector}
 * collects those of all members, and {@code Blockers} names the member. If every rank has a probe, {@code RankFinding}
 * names the rank instead. {@code ProgressClock} decides about reports and burns. See docs/develop/hang-detection.md.
 */
@NullMarked
package dev.fusebox.core.hang;

import org.jspecify.annotations.NullMarked;
