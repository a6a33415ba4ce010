/**
 * Predicts what each kind of fault, such as a crash or a lost node, would do to a group's job, before it happens. Users
 * read the forecast in {@code status.protection}, or with {@code kubectl fusebox check}. No decision of the operator
 * depends on it. Pure; start at {@code ProtectionTracker}.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together. A <em>burn</em> is its end by a failure, of
 * which all members are notified. The <em>agent</em> is Fusebox's container in each pod. A command is <em>wrapped</em>,
 * or supervised, if it runs under the <em>supervisor</em>, {@code fusebox-run}, which restarts it after a burn.
 */
@NullMarked
package dev.fusebox.operator.forecast;

import org.jspecify.annotations.NullMarked;
