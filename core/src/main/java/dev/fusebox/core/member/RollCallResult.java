package dev.fusebox.core.member;

/**
 * What a member knows of all members of its burnt epoch, itself included.
 *
 * @param untoldNanos a monotonic time at which none had told an operator of the burn; {@link Long#MIN_VALUE} if no
 *     such time is known
 * @param allAgree whether each has promised to be no witness
 */
public record RollCallResult(long untoldNanos, boolean allAgree) {
    public static final RollCallResult NONE = new RollCallResult(Long.MIN_VALUE, false);
}
