/** Issues certificates to agents after the API server has verified their tokens. */
@NullMarked
package dev.fusebox.operator.identity;

import org.jspecify.annotations.NullMarked;
