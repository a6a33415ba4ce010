package dev.fusebox.proto;

/** Written by tools/generate: change run/internal/errorrow/nccl_lacks_memory.txt, not this file. */
final class NcclPhrases {
    /** One phrase of plain words on each line. */
    static final String LACKS_MEMORY = """
            Failed to CUDA calloc
            Failed to CUDA malloc
            Failed to CUDA host alloc
            Failed to malloc
            """;

    private NcclPhrases() {}
}
