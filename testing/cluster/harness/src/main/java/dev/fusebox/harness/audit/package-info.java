/**
 * Records what the operator changes, from the API server's audit log, and checks each action against rules. The soak
 * test, the upgrade test and the simulated cluster share them.
 */
@NullMarked
package dev.fusebox.harness.audit;

import org.jspecify.annotations.NullMarked;
