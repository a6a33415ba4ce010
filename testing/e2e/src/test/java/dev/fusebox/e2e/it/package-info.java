/**
 * End-to-end tests on the embedded cluster. They observe what users see: the applications' logs, the status and
 * kubectl. Each class has its own namespace. To run one alone, build the images with {@code ./fusebox images}, and run
 * {@code mvn -Pquick,e2e -pl testing/e2e -am verify -Dit.test=PlannedChangeIT}.
 */
@NullMarked
package dev.fusebox.e2e.it;

import org.jspecify.annotations.NullMarked;
