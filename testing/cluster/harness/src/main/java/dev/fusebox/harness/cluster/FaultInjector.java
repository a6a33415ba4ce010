package dev.fusebox.harness.cluster;

/** Injects faults into members of a group. */
public interface FaultInjector {
    /** Injects the fault and returns its time on this process's monotonic clock. */
    FaultTime inject(FaultKind fault, String namespace, MemberPod victim);

    /** Removes the fault. Killed containers are left to their kubelet, which restarts them. */
    void heal(FaultKind fault, String namespace, MemberPod victim);
}
