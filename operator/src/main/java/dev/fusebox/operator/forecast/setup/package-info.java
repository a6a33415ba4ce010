/**
 * What the forecasts of all types of group share: the facts about a group's pods and workload, and the sentences that
 * say what follows a fault and which change would help. Start at {@code GroupSetUp}.
 *
 * <p>The <em>supervisor</em>, {@code fusebox-run}, starts and ends a pod's command. A command that runs under it is
 * <em>wrapped</em>.
 */
@NullMarked
package dev.fusebox.operator.forecast.setup;

import org.jspecify.annotations.NullMarked;
