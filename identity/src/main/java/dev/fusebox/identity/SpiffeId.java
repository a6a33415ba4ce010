package dev.fusebox.identity;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The identity in a certificate: {@code spiffe://DOMAIN/ns/NAMESPACE/sa/ACCOUNT/pod/UID} is the agent of that pod,
 * {@code spiffe://DOMAIN/fusebox/operator} the operator, {@code spiffe://DOMAIN} the authority itself.
 *
 * @param path begins with a slash; empty for the authority
 */
public record SpiffeId(String trustDomain, String path) {
    private static final int MAX_LENGTH = 2_048;
    private static final Pattern TEXT = Pattern.compile("spiffe://([a-z0-9._-]{1,255})((?:/[A-Za-z0-9._-]+)*)");
    private static final Pattern POD = Pattern.compile("/ns/([^/]+)/sa/([^/]+)/pod/([^/]+)");
    private static final String OPERATOR = "/fusebox/operator";

    /** The type tag of a URI among the subject alternative names. */
    private static final Integer URI = 6;

    /** A pod, as identified by its service account token. */
    public record Pod(String namespace, String serviceAccount, String uid) {}

    /** Returns the ID of the pod's agent. */
    public static SpiffeId of(String trustDomain, Pod pod) {
        return new SpiffeId(
                trustDomain, "/ns/" + pod.namespace() + "/sa/" + pod.serviceAccount() + "/pod/" + pod.uid());
    }

    /** Returns the operator's ID. */
    public static SpiffeId ofOperator(String trustDomain) {
        return new SpiffeId(trustDomain, OPERATOR);
    }

    /** Returns the authority's ID. */
    public static SpiffeId ofAuthority(String trustDomain) {
        return new SpiffeId(trustDomain, "");
    }

    /** Parses a SPIFFE ID; returns empty if the text is not one. */
    public static Optional<SpiffeId> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        Matcher parts = TEXT.matcher(text);
        return parts.matches() ? Optional.of(new SpiffeId(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /** Returns the one name in a certificate; empty if it has none, several, or one of another kind. */
    public static Optional<SpiffeId> of(X509Certificate certificate) {
        @Nullable Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException malformed) {
            return Optional.empty();
        }
        if (names == null || names.size() != 1) {
            return Optional.empty();
        }
        List<?> only = names.iterator().next();
        return URI.equals(only.get(0)) ? parse(String.valueOf(only.get(1))) : Optional.empty();
    }

    /** Returns the ID of the remote side; empty without TLS, or if no certificate was presented. */
    public static Optional<SpiffeId> of(@Nullable SSLSession session) {
        try {
            return session != null && session.getPeerCertificates()[0] instanceof X509Certificate leaf
                    ? of(leaf)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException nobody) {
            return Optional.empty();
        }
    }

    /** Returns whether this is the operator's ID. */
    public boolean isOperator() {
        return path.equals(OPERATOR);
    }

    /** Returns the agent's pod; empty if this is not an agent's ID. */
    public Optional<Pod> pod() {
        Matcher parts = POD.matcher(path);
        return parts.matches()
                ? Optional.of(new Pod(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    /** Returns whether this is the ID of the agent in the pod with this UID. */
    public boolean isAgentOf(String uid) {
        return pod().filter(pod -> pod.uid().equals(uid)).isPresent();
    }

    @Override
    public String toString() {
        return "spiffe://" + trustDomain + path;
    }
}
