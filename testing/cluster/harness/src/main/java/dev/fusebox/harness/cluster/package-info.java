/**
 * Drives a cluster: the embedded one with its faults, or one from the user's kubeconfig. Installs the chart and the
 * sample application on it.
 */
@NullMarked
package dev.fusebox.harness.cluster;

import org.jspecify.annotations.NullMarked;
