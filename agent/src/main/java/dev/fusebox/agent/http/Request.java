package dev.fusebox.agent.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request.
 *
 * @param path segments, decoded
 * @param query decoded parameters; if a name is repeated, the last value wins
 * @param headers by their names in lower case; several values of one name are joined by commas
 * @param body at most {@value #MAX_BODY_BYTES} bytes, unless the handler allows more
 */
public record Request(
        String method, List<String> path, Map<String, String> query, Map<String, String> headers, String body) {
    /** Maximum size of a body. */
    public static final int MAX_BODY_BYTES = 4 * 1024;

    public Request {
        path = List.copyOf(path);
        query = Map.copyOf(query);
        headers = Map.copyOf(headers);
    }

    /** Returns the value of a header, by its name in lower case. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Returns whether the request has this method and path. */
    public boolean is(String wantedMethod, String... segments) {
        return method.equals(wantedMethod) && hasPath(segments);
    }

    /** Returns whether the request has this path; {@code *} matches any one segment. */
    public boolean hasPath(String... segments) {
        if (path.size() != segments.length) {
            return false;
        }
        for (int i = 0; i < segments.length; i++) {
            if (!segments[i].equals("*") && !segments[i].equals(path.get(i))) {
                return false;
            }
        }
        return true;
    }
}
