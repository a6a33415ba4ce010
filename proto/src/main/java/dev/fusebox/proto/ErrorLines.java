package dev.fusebox.proto;

import dev.fusebox.proto.v1.ErrorTraits;
import java.util.List;
import java.util.regex.Pattern;

/** Reads a command's error lines: in the operator, or in the agent if they must not leave the pod. Pure. */
public final class ErrorLines {
    /** The longest text of an IPv6 address. */
    public static final int MAX_ADDRESS_LENGTH = 45;

    private static final Pattern EXCEPTION = Pattern.compile("^(?:\\[\\w+\\]: ?)*[\\w.]*(?:Error|Exception)\\b");

    /** As gloo and NCCL write it. */
    private static final Pattern PEER = Pattern.compile(
            "(?:peer|Read error|recv from|send to|[Cc]onnect to) \\[?([0-9a-f.:]{1," + MAX_ADDRESS_LENGTH + "})[\\]<]");

    /** As CUDA, Python, C++, XLA and the kernel say it. */
    private static final Pattern NO_MEMORY = Pattern.compile(
            "(?i)out.?of.?memory|OOMKilled|\\b(_Array)?MemoryError|bad_alloc|RESOURCE_EXHAUSTED|STATUS_ALLOC_FAILED|can(no|')t allocate memory");

    /** Ranks, times and sizes differ between two occurrences of one error. The number of a step shows progress. */
    private static final Pattern NUMBER =
            Pattern.compile("(?i)((?:step|iter|iteration|batch)\\W{0,3}\\d+)|0x\\p{XDigit}+|\\d+");

    private ErrorLines() {}

    /** Returns the line that says most; empty without lines. */
    public static String headline(List<String> lines) {
        return lines.reversed().stream()
                .filter(line -> EXCEPTION.matcher(line).find())
                .findFirst()
                .orElse(lines.isEmpty() ? "" : lines.getLast());
    }

    /** Returns what decisions need from the lines. */
    public static ErrorTraits traits(List<String> lines) {
        return ErrorTraits.newBuilder()
                .setFingerprint(NUMBER.matcher(headline(lines)).replaceAll("$1").hashCode())
                .setOutOfMemory(lines.stream().anyMatch(NO_MEMORY.asPredicate()))
                .setPeerAddress(lines.stream()
                        .flatMap(line -> PEER.matcher(line).results())
                        .map(match -> match.group(1))
                        .findFirst()
                        .orElse(""))
                .build();
    }
}
