package dev.fusebox.core.cut;

import dev.fusebox.core.roster.MemberId;

/**
 * A conclusion about one member.
 *
 * @param subject the member concerned
 * @param kind the conclusion
 * @param uncorroborated whether it lacks two trusted explicit voters or a full quorum; such a verdict burns the fuse
 *     but never justifies a repair
 * @param detail human-readable text, at most 256 characters
 */
public record Verdict(MemberId subject, VerdictKind kind, boolean uncorroborated, String detail) {}
