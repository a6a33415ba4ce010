package dev.fusebox.operator.health;

/** The parts of a group's state that several phases of an evaluation use. Not thread-safe. */
record GroupTrackers(
        AgentStates agentStates,
        Takeover takeover,
        PersistedEpoch persisted,
        CommandBarrier barrier,
        BarrierMessages barrierMessages,
        PodFactReporter podFacts,
        OpenFailureCases cases,
        IncidentTracker incidents,
        PodReplacements replacements,
        TimeLostTracker timeLost,
        WaitReason waiting) {
    /** Creates the trackers of a group that continues from the stored status. */
    static GroupTrackers restored(String group, RestoredStatus stored, AgentStates agentStates, long nowNanos) {
        long epoch = stored.life().epoch();
        IncidentTracker incidents = new IncidentTracker(epoch, stored.incidents());
        PodReplacements replacements = new PodReplacements();
        if (incidents.of(epoch).filter(Incident::replacingPods).isPresent()) {
            replacements.begin(nowNanos);
        }
        return new GroupTrackers(
                agentStates,
                new Takeover(agentStates, nowNanos),
                new PersistedEpoch(stored.life(), nowNanos),
                new CommandBarrier(group, epoch, agentStates, nowNanos),
                new BarrierMessages(agentStates),
                new PodFactReporter(),
                new OpenFailureCases(stored.cases()),
                incidents,
                replacements,
                new TimeLostTracker(stored),
                new WaitReason(new PodAbsence(agentStates, epoch > 0), nowNanos));
    }
}
