/**
 * {@code ./fusebox measure life}: a soak test. It causes everyday disruptions while repairs are enabled, and checks
 * each action of the operator.
 */
@NullMarked
package dev.fusebox.measure.soak;

import org.jspecify.annotations.NullMarked;
