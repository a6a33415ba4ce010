package dev.fusebox.agent.loop;

import dev.fusebox.core.member.Notice;

/** Receives the member's notices. Called on the loop's thread; must not block. */
@FunctionalInterface
public interface NoticeListener {
    /**
     * Handles a notice. Called as soon as the state behind the notice is saved.
     *
     * @param nowNanos the time of the input that caused the notice
     */
    void onNotice(Notice notice, long nowNanos);
}
