/** What is measured, and how it is judged. */
@NullMarked
package dev.fusebox.load.measure;

import org.jspecify.annotations.NullMarked;
