package dev.fusebox.harness.cluster;

/** Ways to break members of a group. */
public interface FaultInjector {
    /** Breaks it, and says when, on this program's monotonic clock. */
    FaultTime inject(FaultKind fault, String namespace, MemberPod victim);

    /** Undoes it where that can be: killed containers are started anew by their kubelet. */
    void heal(FaultKind fault, String namespace, MemberPod victim);
}
