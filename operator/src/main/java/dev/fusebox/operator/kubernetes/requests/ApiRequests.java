package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.util.regex.Pattern;

/** Sends single requests to the API server, without hidden retries, and returns the raw status code. */
public interface ApiRequests {
    String MERGE_PATCH = "application/merge-patch+json";
    String JSON = "application/json";

    /** Returns the requests of a client that is configured without retries. */
    static ApiRequests of(KubernetesClient client) {
        return new HttpApiRequests(client);
    }

    /**
     * Sends a request once and waits for the response, with a timeout.
     *
     * @param path with query
     * @param type media type of the body
     * @param body empty if it has none
     */
    Reply send(String method, String path, String type, String body);

    /**
     * A response.
     *
     * @param code HTTP status; 0 if none came
     * @param body its JSON, missing if it has none
     */
    record Reply(int code, JsonNode body) {
        private static final int TOO_MANY_REQUESTS = 429;
        private static final int UNPROCESSABLE = 422;

        /** Admission can answer with any code, so only the message tells it from a missing right or a conflict. */
        private static final Pattern ADMISSION =
                Pattern.compile("admission webhook \"|failed calling webhook \"|ValidatingAdmissionPolicy '");

        /** Stands for a request that got no response. */
        public static final Reply NONE = new Reply(0, MissingNode.getInstance());

        /** Returns whether the request succeeded. */
        public boolean good() {
            return code >= HttpURLConnection.HTTP_OK && code < HttpURLConnection.HTTP_MULT_CHOICE;
        }

        /** Returns the API server's explanation of a failure; empty if it gave none. */
        String message() {
            return body.path("message").asText();
        }

        /** Returns the outcome of a write. */
        public Answer answer() {
            if (good()) {
                return Answer.DONE;
            }
            if (code != TOO_MANY_REQUESTS && ADMISSION.matcher(message()).find()) {
                return Answer.NOT_ADMITTED;
            }
            return switch (code) {
                case HttpURLConnection.HTTP_NOT_FOUND -> Answer.ABSENT;
                // A JSON patch with a failed test operation is answered with 422.
                case HttpURLConnection.HTTP_CONFLICT, UNPROCESSABLE -> Answer.CONFLICT;
                case TOO_MANY_REQUESTS ->
                    body.at("/details/causes").findValuesAsText("reason").contains("DisruptionBudget")
                            ? Answer.REFUSED
                            : Answer.THROTTLED;
                case HttpURLConnection.HTTP_FORBIDDEN, HttpURLConnection.HTTP_UNAUTHORIZED -> Answer.FORBIDDEN;
                // The API server refuses every eviction of a pod that several budgets select.
                case HttpURLConnection.HTTP_INTERNAL_ERROR ->
                    message().contains("more than one PodDisruptionBudget") ? Answer.REFUSED : Answer.UNCERTAIN;
                default -> Answer.UNCERTAIN;
            };
        }
    }

    default Reply get(String path) {
        return send("GET", path, JSON, "");
    }

    default Reply post(String path, Object body) {
        return send("POST", path, JSON, Serialization.asJson(body));
    }

    default Reply put(String path, Object body) {
        return send("PUT", path, JSON, Serialization.asJson(body));
    }

    default Reply delete(String path, Object options) {
        return send("DELETE", path, JSON, Serialization.asJson(options));
    }

    default Reply patch(String path, String type, Object body) {
        return send("PATCH", path, type, Serialization.asJson(body));
    }
}
