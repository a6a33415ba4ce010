/**
 * {@code ./fusebox lab table}: checks the protocol's requirements. Each row runs scenarios with many seeds and compares
 * a figure with its bound.
 */
@NullMarked
package dev.fusebox.lab.table;

import org.jspecify.annotations.NullMarked;
