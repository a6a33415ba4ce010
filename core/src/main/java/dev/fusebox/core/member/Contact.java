package dev.fusebox.core.member;

/**
 * What one observer hears of a subject. The protocol decides nothing by it.
 *
 * @param silentNanos time since the subject's last sign of life, without the observer's own stalls
 */
public record Contact(Link link, long silentNanos) {
    /** The result of the latest heartbeats and probes. */
    public enum Link {
        DIRECT,
        /** Only helpers reach the subject. */
        INDIRECT,
        /** The host accepts connections, but the process does not answer. */
        UNRESPONSIVE,
        /** The stream broke, and the host refuses connections. */
        REFUSED,
        /** Neither the process nor its host answers. */
        SILENT
    }
}
