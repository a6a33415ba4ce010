package dev.fusebox.load.agents;

/**
 * The pod of a simulated agent.
 *
 * @param uid its UID on the API server
 */
public record Member(String uid, String namespace, String name, String node) {}
