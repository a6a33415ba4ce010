/** Tests of the audit log and the rules for actions. */
@NullMarked
package dev.fusebox.harness.audit;

import org.jspecify.annotations.NullMarked;
