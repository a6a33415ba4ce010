/** Says what each kind of fault would do to a group's job, for its status. Pure; no decision depends on it. */
@NullMarked
package dev.fusebox.operator.forecast;

import org.jspecify.annotations.NullMarked;
