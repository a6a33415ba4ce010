package dev.fusebox.agent.local;

import dev.fusebox.agent.http.Request;

/**
 * The limit that an event stream or a waiting request counts against. Reading needs no header, so a program that only
 * fetches a URL could otherwise use up the application's connections.
 */
enum ConnectionPool {
    WITH_CLIENT_HEADER,
    WITHOUT_CLIENT_HEADER;

    static ConnectionPool of(Request request) {
        return RequestOriginCheck.hasClientHeader(request) ? WITH_CLIENT_HEADER : WITHOUT_CLIENT_HEADER;
    }
}
