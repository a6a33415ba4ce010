package dev.fusebox.proto;

import dev.fusebox.proto.v1.ErrorTraits;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a command's error, for the agent and the operator. The supervisor {@code fusebox-run} has seen the whole
 * output, so it decides which line says most. This class guesses that line only when it is missing: in a stored incident,
 * and in a report that has none. Pure.
 */
public final class ErrorLines {
    /** The longest text of an IPv6 address. */
    public static final int MAX_ADDRESS_LENGTH = 45;

    /** The supervisor cuts a long line after a number of bytes, so the end depends on the digits before it. */
    private static final int COMPARED_LENGTH = 256;

    /** After a failed allocation, this warning takes the place of CUDA's "out of memory" as NCCL's last error. */
    private static final String NCCL_LACKS_MEMORY =
            NcclPhrases.LACKS_MEMORY.strip().replace('\n', '|');

    /**
     * An exception, the message of an abort in C++, or the error of CUDA behind one of NCCL. With "Exception raised
     * from", PyTorch only begins a stack.
     */
    private static final Pattern ERROR =
            Pattern.compile("^(?:\\[\\w+\\]: ?)*+(?:[\\w.]*(?:Error|Exception)\\b(?! raised from)|Cuda failure|"
                    + NCCL_LACKS_MEMORY + ")|what\\(\\):");

    /** NCCL's name for a class of errors, and torchrun's word for any failed worker. */
    private static final Pattern GENERAL_ERROR = Pattern.compile("^(?:\\[\\w+\\]: ?)*+nccl\\w+Error|ChildFailedError");

    /** What C++ and PyTorch's watchdog put before the message of an abort, such as the name of a process group. */
    private static final Pattern ABORT = Pattern.compile("^.*(?:what\\(\\):|thread terminated with exception:) *");

    private static final Pattern RANK_PREFIX = Pattern.compile("^(?:\\[\\w+\\]: ?)++");

    /**
     * The words that identify an error of CUDA or NCCL. The rest depends on the thread that has met it, and on the
     * operation or the processes of that moment.
     */
    private static final Pattern GPU_ERROR = Pattern.compile("(?<=CUDA error: ).+|(?<=Cuda failure \\d{0,4} ?')[^']+"
            + "|CUDA out of memory|collective operation timeout|remote process exited");

    /** As gloo and NCCL write it. */
    private static final Pattern PEER = Pattern.compile(
            "(?:peer|Read error|recv from|send to|[Cc]onnect to) \\[?([0-9a-f.:]{1," + MAX_ADDRESS_LENGTH + "})[\\]<]");

    /** As CUDA, NCCL, Python, C++, XLA and the kernel say it. */
    private static final Pattern NO_MEMORY = Pattern.compile(
            "(?i)out.?of.?memory|OOMKilled|\\b(_Array)?MemoryError|bad_alloc|RESOURCE_EXHAUSTED|STATUS_ALLOC_FAILED|can(no|')t allocate memory|"
                    + NCCL_LACKS_MEMORY);

    /** What differs between two occurrences of one error. The first group is kept, because a step shows progress. */
    private static final Pattern VARYING = Pattern.compile(String.join(
            "|",
            "(?i)((?:step|iter|iteration|batch)\\W{0,3}\\d+)",
            // A host with NCCL's form of a port, and an address of IPv6.
            "(?<!\\S)[\\w.:%-]++<\\d+>",
            "\\b\\p{XDigit}*+:\\p{XDigit}*+:[\\p{XDigit}.:]*+",
            // The name of a pod or a node, or a UUID.
            "(?<![\\w.-])(?=[\\w.]*+-)(?=[a-z_.-]*+\\d)[\\w.-]++",
            // Pointers, ranks, times and sizes.
            "0x\\p{XDigit}+",
            "\\d[\\d.]*+(?: ?(?:[KMGT]i?B|bytes)\\b)?"));

    private ErrorLines() {}

    /**
     * Returns the line that says most, without the preamble of an abort; empty without any text.
     *
     * @param decisive the supervisor's choice; empty if it is not known
     */
    public static String headline(String decisive, List<String> lines) {
        return ABORT.matcher(decisive.isEmpty() ? guess(lines) : decisive).replaceFirst("");
    }

    /** Returns what decisions need from lines whose decisive one is not known. */
    public static ErrorTraits traits(List<String> lines) {
        return traits("", lines);
    }

    /**
     * Returns what decisions need from an error.
     *
     * @param decisive the supervisor's choice; empty if it is not known
     */
    public static ErrorTraits traits(String decisive, List<String> lines) {
        String all = decisive + "\n" + String.join("\n", lines);
        Matcher peer = PEER.matcher(all);
        return ErrorTraits.newBuilder()
                .setFingerprint(fingerprint(headline(decisive, lines)))
                .setOutOfMemory(NO_MEMORY.matcher(all).find())
                .setPeerAddress(peer.find() ? peer.group(1) : "")
                .build();
    }

    private static String guess(List<String> lines) {
        List<String> errors =
                lines.reversed().stream().filter(ERROR.asPredicate()).toList();
        return errors.stream()
                .filter(GENERAL_ERROR.asPredicate().negate())
                .findFirst()
                .or(() -> errors.stream().findFirst())
                .orElse(lines.isEmpty() ? "" : lines.getLast());
    }

    private static int fingerprint(String headline) {
        Matcher known = GPU_ERROR.matcher(headline);
        String words =
                known.find() ? known.group() : RANK_PREFIX.matcher(headline).replaceFirst("");
        String constant = VARYING.matcher(words).replaceAll("$1");
        return constant.substring(0, Math.min(constant.length(), COMPARED_LENGTH))
                .hashCode();
    }
}
