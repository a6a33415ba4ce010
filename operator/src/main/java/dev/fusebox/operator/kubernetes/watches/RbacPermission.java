package dev.fusebox.operator.kubernetes.watches;

/**
 * An RBAC permission that the operator needs.
 *
 * @param verb such as list
 * @param resource such as nodes, or leases.coordination.k8s.io
 * @param namespace empty for the whole cluster
 */
public record RbacPermission(String verb, String resource, String namespace) {
    /** Returns the verb, resource and namespace, for display. */
    public String text() {
        return verb + " " + resource + (namespace.isEmpty() ? "" : " in namespace " + namespace);
    }

    /** Returns the namespace whose groups need this right; empty if all groups do. */
    public String neededIn() {
        return resource.equals("pods") ? namespace : "";
    }
}
