/** The cluster around the swarm: etcd, an API server, operators as processes, and simulated kubelets. */
@NullMarked
package dev.fusebox.load.cluster;

import org.jspecify.annotations.NullMarked;
