package dev.fusebox.lab.check;

import java.util.Arrays;

/**
 * One state of the group in unpacked, mutable form: members, messages in flight, and faults used so far. Tables, disks
 * and queues are numbers from an {@link Interner}. The packed form has three chars per member, two per directed pair,
 * and two more.
 */
final class GroupState {
    final int members;
    final boolean[] up;
    final int[] table;
    final int[] disk;

    /** By member. Bit e - 1: the application was notified that epoch e burnt, and the disk was not lost since. */
    final int[] notified;

    /** By member: all others were notified before it resumed or restarted, so it must not report Intact again. */
    final boolean[] late;

    final int[] doubts;
    final int[] life;
    final int[] counter;

    /** Messages from i to j. */
    final int[][] queue;

    /** The last session of j that i has seen; 0 if none, otherwise life and counter, three bits each. */
    final int[][] knownSession;

    /** Bit e - 1: i keeps sending the burn of epoch e until j receives it. */
    final int[][] burns;

    final boolean[][] cut;

    /** The number of faults so far, indexed by {@link FaultKind}. */
    final int[] used;

    /** Bit e - 1: a member forgot epoch e, while peers that have not crashed since know that it took part. */
    int mustBurn;

    /** True as long as nothing has happened that may burn a fuse. */
    boolean noBurnCause = true;

    /** The kinds of fault that the bounds limit. */
    enum FaultKind {
        CRASH,
        STALL,
        SIGNAL,
        CUT,
        RENEWAL,
        REMOVAL
    }

    GroupState(int members) {
        this.members = members;
        this.up = new boolean[members];
        this.table = new int[members];
        this.disk = new int[members];
        this.notified = new int[members];
        this.late = new boolean[members];
        this.doubts = new int[members];
        this.life = new int[members];
        this.counter = new int[members];
        this.queue = new int[members][members];
        this.knownSession = new int[members][members];
        this.burns = new int[members][members];
        this.cut = new boolean[members][members];
        this.used = new int[FaultKind.values().length];
    }

    static int width(int members) {
        return 3 * members + 2 * members * (members - 1) + 2;
    }

    char[] pack() {
        char[] packed = new char[width(members)];
        int at = 0;
        for (int i = 0; i < members; i++) {
            packed[at++] = (char) table[i];
            packed[at++] = (char) disk[i];
            packed[at++] = (char) (bit(up[i])
                    | notified[i] << 1
                    | bit(late[i]) << 3
                    | doubts[i] << 4
                    | life[i] << 7
                    | counter[i] << 10);
        }
        int cuts = 0;
        for (int i = 0; i < members; i++) {
            for (int j = 0; j < members; j++) {
                if (i != j) {
                    packed[at++] = (char) queue[i][j];
                    packed[at++] = (char) (knownSession[i][j] | burns[i][j] << 6);
                }
                cuts |= bit(cut[i][j] && i < j) << pairNumber(i, j);
            }
        }
        packed[at++] = (char) (cuts | bit(noBurnCause) << 15);
        int all = 0;
        for (int use = 0; use < used.length; use++) {
            all |= used[use] << 2 * use;
        }
        packed[at] = (char) (all | mustBurn << 12);
        return packed;
    }

    static GroupState unpack(char[] packed, int members) {
        GroupState w = new GroupState(members);
        int at = 0;
        for (int i = 0; i < members; i++) {
            w.table[i] = packed[at++];
            w.disk[i] = packed[at++];
            int bits = packed[at++];
            w.up[i] = (bits & 1) != 0;
            w.notified[i] = bits >> 1 & 3;
            w.late[i] = (bits >> 3 & 1) != 0;
            w.doubts[i] = bits >> 4 & 7;
            w.life[i] = bits >> 7 & 7;
            w.counter[i] = bits >> 10 & 7;
        }
        int cuts = packed[packed.length - 2];
        for (int i = 0; i < members; i++) {
            for (int j = 0; j < members; j++) {
                if (i != j) {
                    w.queue[i][j] = packed[at++];
                    int bits = packed[at++];
                    w.knownSession[i][j] = bits & 63;
                    w.burns[i][j] = bits >> 6;
                    w.cut[i][j] = (cuts >> pairNumber(i, j) & 1) != 0;
                }
            }
        }
        w.noBurnCause = (cuts >> 15 & 1) != 0;
        int all = packed[packed.length - 1];
        w.mustBurn = all >> 12;
        for (int use = 0; use < w.used.length; use++) {
            w.used[use] = all >> 2 * use & 3;
        }
        return w;
    }

    GroupState copy() {
        return unpack(pack(), members);
    }

    /** Returns the member's current session, encoded as in {@link #knownSession}. */
    int session(int member) {
        return life[member] << 3 | counter[member];
    }

    /** Returns whether the bounds allow another fault of this kind. */
    boolean left(FaultKind use, SearchBounds bounds) {
        return used[use.ordinal()] < bounds.of(use) && Arrays.stream(used).sum() < bounds.faults();
    }

    void use(FaultKind use) {
        used[use.ordinal()]++;
    }

    /** Starts the member's agent with the given boot counter. */
    void start(int member, int bootCounter) {
        up[member] = true;
        life[member]++;
        counter[member] = bootCounter;
    }

    /** Returns a nonce that the member has not used before. */
    long nextNonce(int member) {
        doubts[member]++;
        return 8L * member + doubts[member];
    }

    /** Crashes the agent. Its memory and its incoming messages are lost; messages that it sent may still arrive. */
    void crash(int member) {
        up[member] = false;
        table[member] = 0;
        late[member] = false;
        mustBurn = 0;
        forgetPeers(member);
        use(FaultKind.CRASH);
    }

    /** Closes the member's streams and drops its pending retransmissions. */
    void forgetPeers(int member) {
        Arrays.fill(knownSession[member], 0);
        Arrays.fill(burns[member], 0);
        for (int other = 0; other < members; other++) {
            queue[other][member] = 0;
        }
    }

    void cut(int i, int j, boolean broken) {
        cut[i][j] = broken;
        cut[j][i] = broken;
    }

    /** Returns the index of an unordered pair. */
    private static int pairNumber(int i, int j) {
        int high = Math.max(i, j);
        return high * (high - 1) / 2 + Math.min(i, j);
    }

    private static int bit(boolean flag) {
        return flag ? 1 : 0;
    }
}
