/**
 * Health checks of the application, for cases where the lifeline is not enough. Each attempt has a deadline, and each
 * check has one attempt in flight at a time.
 */
@NullMarked
package dev.fusebox.agent.check;

import org.jspecify.annotations.NullMarked;
