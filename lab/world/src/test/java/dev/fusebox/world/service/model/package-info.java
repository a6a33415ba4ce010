/** A clustered service, with what Kubernetes does for it: kubelet, controllers and the disruption budget. */
@NullMarked
package dev.fusebox.world.service.model;

import org.jspecify.annotations.NullMarked;
