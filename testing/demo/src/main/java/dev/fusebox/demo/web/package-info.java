/** Serves the dashboard's page, its stream of facts, and its buttons. */
@NullMarked
package dev.fusebox.demo.web;

import org.jspecify.annotations.NullMarked;
