package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** How an agent checks its application. */
@ValidationRule(
        value =
                "[has(self.httpGet), has(self.tcpSocket), has(self.grpc), has(self.progress)].filter(given, given).size() == 1",
        message = "application needs exactly one of httpGet, tcpSocket, grpc and progress: keep one, remove the others")
@ValidationRule(
        value = "has(self.progress) || self.timeoutMilliseconds <= self.periodMilliseconds",
        message =
                "timeoutMilliseconds must be at most periodMilliseconds, or checks would overlap: lower it, or raise the period")
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ApplicationSpec {
    @JsonPropertyDescription("Sends a GET to 127.0.0.1, or the pod's address if that refuses; 200 to 399 passes.")
    public HttpGet httpGet;

    @JsonPropertyDescription(
            "Connects to 127.0.0.1, or the pod's address if that refuses. Without expect, an accepted connection passes, even if the server hangs.")
    public TcpSocket tcpSocket;

    @JsonPropertyDescription(
            "Calls grpc.health.v1.Health on 127.0.0.1, or the pod's address if that refuses; SERVING passes.")
    public Port grpc;

    @JsonPropertyDescription(
            "After its first POST /v1/progress, a period without one is a failed check. Write it as progress: {}.")
    public Progress progress;

    @Min(100)
    @Max(3_600_000)
    @Default("1000")
    @JsonPropertyDescription("Time from the end of one check to the next, or the period in which a progress call is"
            + " due. 100 to 3600000 ms.")
    public Integer periodMilliseconds = 1_000;

    @Min(10)
    @Max(60_000)
    @Default("500")
    @JsonPropertyDescription("A check that takes longer fails. Not used by progress. 10 to 60000 ms.")
    public Integer timeoutMilliseconds = 500;

    @Min(1)
    @Max(100)
    @Default("3")
    @JsonPropertyDescription(
            "Number of failed checks in a row after which the application has failed. Counted after its first success. 1 to 100.")
    public Integer failureThreshold = 3;

    /** An HTTP GET check. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class HttpGet {
        @Size(min = 1, max = 1_024)
        @Pattern("^/[!-~]*$")
        @Default("\"/\"")
        @JsonPropertyDescription("Path with query, printable ASCII without spaces, such as /healthz.")
        public String path = "/";

        @Required
        @Min(1)
        @Max(65_535)
        @JsonPropertyDescription("Port of the application. 1 to 65535.")
        public Integer port;
    }

    /** A TCP check. Bytes are written as escapes, because kubectl cannot print some control characters as YAML. */
    @ValidationRule(
            value = "!has(self.send) || has(self.expect)",
            message = "send needs expect, because a server that hangs still accepts bytes: add a part of its answer")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class TcpSocket {
        private static final String IS_ESCAPED =
                "self.matches(r'^([\\t\\n\\r -\\[\\]-~]|\\\\[0nr\\\\]|\\\\x[0-9a-fA-F]{2})*$')";
        private static final String HOW_TO_ESCAPE =
                " takes ASCII text with the escapes \\r, \\n, \\0, \\\\ and \\xFF: write other bytes so, in single quotes";

        @Required
        @Min(1)
        @Max(65_535)
        @JsonPropertyDescription("Port of the application. 1 to 65535.")
        public Integer port;

        @Size(min = 1, max = 1_024)
        @ValidationRule(value = IS_ESCAPED, message = "send" + HOW_TO_ESCAPE)
        @JsonPropertyDescription("Text to send first, with escapes for other bytes. At most 1024 characters.")
        public String send;

        @Size(min = 1, max = 1_024)
        @ValidationRule(value = IS_ESCAPED, message = "expect" + HOW_TO_ESCAPE)
        @ValidationRule(
                value = "!self.startsWith('|') && !self.endsWith('|') && !self.contains('||')",
                message = "expect needs text on both sides of each bar: remove the extra bar")
        @JsonPropertyDescription("Text that the first 4096 bytes of the answer must contain, written like send."
                + " A vertical bar separates alternatives. It is no regular expression.")
        public String expect;
    }

    /** A port on the loopback address. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Port {
        @Required
        @Min(1)
        @Max(65_535)
        @JsonPropertyDescription("Port of the application. 1 to 65535.")
        public Integer port;
    }

    /** The progress check, which has no settings. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Progress {}
}
