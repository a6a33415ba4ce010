/** Values that the packages of the health controller share. */
@NullMarked
package dev.fusebox.operator.health.model;

import org.jspecify.annotations.NullMarked;
