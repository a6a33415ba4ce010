package dev.fusebox.agent.loop;

import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;

/** The transport to other members: one method for each {@link dev.fusebox.core.member.Effect} about peers. */
public interface PeerLinks {
    void send(MemberId to, Message message);

    void sendFreshProbe(String address, Message.ProbeQuery query, long timeoutNanos);

    void connectProbe(String address, MemberId subject, long nonce, long timeoutNanos);

    void answerFreshProbe(long callToken, Message.ProbeReply reply);

    void dial(MemberId peer, String address);

    void drop(MemberId peer);
}
