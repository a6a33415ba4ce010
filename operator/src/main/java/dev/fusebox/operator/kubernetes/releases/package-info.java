/** What the installed CustomResourceDefinition lacks: a replica's start waits for it, and a leader leaves it out. */
@NullMarked
package dev.fusebox.operator.kubernetes.releases;

import org.jspecify.annotations.NullMarked;
