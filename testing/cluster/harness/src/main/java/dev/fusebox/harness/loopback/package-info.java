/** Agents outside of Kubernetes: processes of this machine in one group, each with a loopback address of its own and one roster file. */
@NullMarked
package dev.fusebox.e2e.loopback;

import org.jspecify.annotations.NullMarked;
