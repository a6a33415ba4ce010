/** Which release added which field, and what may be written beside older replicas and definitions. */
@NullMarked
package dev.fusebox.operator.kubernetes.releases;

import org.jspecify.annotations.NullMarked;
