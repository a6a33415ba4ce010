package dev.fusebox.agent;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The validated options of the agent.
 *
 * @param self this agent's member id
 * @param source where its rosters come from
 * @param bind address for peers and health; the wildcard address if empty
 * @param localPort port of the local API; 0 picks a free port, as for the other two ports
 * @param stateFolder where state is saved; if empty, state is not saved
 * @param filesFolder where the group files are written; if empty, none are written
 * @param restartInPlace whether the pod has a rule that restarts all its containers on the agent's restart exit code
 * @param events whether notices are printed to standard output
 * @param localPrestop whether the pod's preStop hook uses the local API, so that {@code /prestop} on the network is
 *     closed
 */
record AgentOptions(
        MemberId self,
        Source source,
        Optional<InetAddress> bind,
        int peerPort,
        int localPort,
        int healthPort,
        Optional<Path> stateFolder,
        Optional<Path> filesFolder,
        boolean restartInPlace,
        boolean events,
        boolean localPrestop) {

    /** Where rosters come from. */
    sealed interface Source {}

    /**
     * Rosters come from a file, which has been read once and is watched for changes.
     *
     * @param certificates folder with this member's certificate; if empty, the agent always uses plain text
     */
    record FromFile(Path file, Roster roster, Optional<Path> certificates) implements Source {}

    /**
     * Rosters come from the operator.
     *
     * @param identityFolder folder with the pod's token and the authorities; if empty, the agent always uses plain text
     */
    record FromOperator(String address, PodAgentInfo.Pod pod, Optional<Path> identityFolder) implements Source {}
}
