package dev.fusebox.demo.group;

/** One pod of a rank. Its replacement has the same name and another UID. The nodes exist in name only. */
public record PodIdentity(int rank, String uid) {
    private static final int PODS_PER_NODE = 2;

    public String name() {
        return Manifests.NAME + "-" + rank;
    }

    public String node() {
        return "node-" + (char) ('a' + rank / PODS_PER_NODE);
    }
}
