package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests of repairs, and logs the API server's message for each write that it refuses.
 *
 * @param dryRun whether writes only pass authorization and admission, and change nothing
 */
record RepairRequests(ApiRequests server, boolean dryRun) implements ApiRequests {
    private static final Logger LOG = LoggerFactory.getLogger(RepairRequests.class);

    @Override
    public Reply send(String method, String path, String type, String body) {
        if (method.equals("GET")) {
            return server.send(method, path, type, body);
        }
        Reply reply = dryRun
                ? server.send(
                        method, path + (path.contains("?") ? "&" : "?") + "dryRun=All", type, dry(method, path, body))
                : server.send(method, path, type, body);
        // An object that has changed or is gone is no fault.
        if (reply.code() >= HttpURLConnection.HTTP_BAD_REQUEST
                && reply.code() != HttpURLConnection.HTTP_NOT_FOUND
                && reply.code() != HttpURLConnection.HTTP_CONFLICT) {
            LOG.warn(
                    "the API server refuses {}{} {}, so a repair waits: {} {}",
                    dryRun ? "a dry run of " : "",
                    method,
                    path,
                    reply.code(),
                    reply.message());
        }
        return reply;
    }

    /**
     * Returns the body with the dry run in its DeleteOptions. A deletion with a body ignores the query. An eviction
     * needs both, because admission webhooks see only the query.
     */
    private static String dry(String method, String path, String body) {
        boolean eviction = method.equals("POST") && path.endsWith("/eviction");
        if (!eviction && !method.equals("DELETE")) {
            return body;
        }
        ObjectNode request = Serialization.unmarshal(body, ObjectNode.class);
        (eviction ? request.withObject("/deleteOptions") : request)
                .putArray("dryRun")
                .add("All");
        return request.toString();
    }
}
