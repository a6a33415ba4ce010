package dev.fusebox.core.member;

import dev.fusebox.core.message.Message.WitnessRequest;
import dev.fusebox.core.roster.MemberId;

/**
 * The last request of a member that this witness has answered. It answers no further one.
 *
 * @param atNanos monotonic time of the answer
 */
public record LastAnswer(MemberId member, WitnessRequest request, long atNanos) {}
