package dev.fusebox.agent.pod;

import dev.fusebox.core.roster.MemberId;

/**
 * The operator's order to restart this pod's containers in place.
 *
 * @param id the id of the repair action, 1 to {@value #MAX_ID_LENGTH} characters; each id is executed once
 * @param member the addressee
 * @param reason human-readable
 */
public record RestartOrder(String id, MemberId member, String reason) {
    /** Maximum length of an id. */
    public static final int MAX_ID_LENGTH = 63;

    public RestartOrder {
        if (id.isEmpty() || id.length() > MAX_ID_LENGTH) {
            throw new IllegalArgumentException("an order's id has 1 to " + MAX_ID_LENGTH + " characters");
        }
    }
}
