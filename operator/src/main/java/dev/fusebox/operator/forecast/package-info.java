/**
 * Predicts what each kind of fault, such as a crash or a lost node, would do to a group's job, before it happens. Users
 * read the forecast in {@code status.protection}, or with {@code kubectl fusebox check}. No decision of the operator
 * depends on it. Pure; start at {@code ProtectionTracker}.
 */
@NullMarked
package dev.fusebox.operator.forecast;

import org.jspecify.annotations.NullMarked;
