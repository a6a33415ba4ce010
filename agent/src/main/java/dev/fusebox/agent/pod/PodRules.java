package dev.fusebox.agent.pod;

import dev.fusebox.core.roster.GroupEpoch;
import java.util.Optional;

/**
 * The settings in a group's roster that apply to the receiver's own pod. They concern no other member, so the protocol
 * does not see them.
 *
 * @param groupEpoch the roster's group and epoch
 * @param restartsContainers whether a burn restarts the containers of every member's pod
 * @param restart when this agent may restart the containers
 * @param application the application check; empty if only the lifeline is used
 */
public record PodRules(
        GroupEpoch groupEpoch,
        boolean restartsContainers,
        RestartRule restart,
        Optional<ApplicationCheck> application) {}
