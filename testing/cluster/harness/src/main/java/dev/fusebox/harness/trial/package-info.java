/**
 * One trial: a fault in an intact group, the notices that each application gets, and the recovery. The demo and the
 * tests share this code, so that they measure alike.
 */
@NullMarked
package dev.fusebox.harness.trial;

import org.jspecify.annotations.NullMarked;
