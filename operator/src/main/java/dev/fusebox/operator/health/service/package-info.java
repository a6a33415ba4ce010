/**
 * Works out which members of a group are still starting, and whether the group has got all its pods back after its last
 * failure. The condition Ready and the repair rules use both. They are derived from the pods' statuses and the agents'
 * reports, so they outlast a restart of an agent or of the operator.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and an <em>incident</em> is the status's
 * record of why one ended. The <em>agent</em> is Fusebox's container in each pod. The <em>supervisor</em>,
 * {@code fusebox-run}, starts the application once in each epoch.
 */
@NullMarked
package dev.fusebox.operator.health.service;

import org.jspecify.annotations.NullMarked;
