/**
 * What a repair has to know about the other members of a ClusteredService, so that it costs them no quorum.
 */
@NullMarked
package dev.fusebox.operator.repair.service;

import org.jspecify.annotations.NullMarked;
