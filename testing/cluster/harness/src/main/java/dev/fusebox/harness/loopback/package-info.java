/**
 * Agents outside of Kubernetes: processes of this machine in one group, each with a loopback address of its own and one
 * roster file.
 */
@NullMarked
package dev.fusebox.harness.loopback;

import org.jspecify.annotations.NullMarked;
