package dev.fusebox.agent.identity;

import dev.fusebox.identity.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The files that the kubelet mounts for enrolment: the pod's token, and the ConfigMap {@code fusebox-authorities}. The
 * ConfigMap holds either the operator's authorities, or the file {@code plain-text} if the installation issues no
 * certificates. The ConfigMap may appear minutes after the pod has started. Thread-safe.
 */
public final class IdentityFolder {
    private final Path token;
    private final Path plainText;
    private final Path authorities;
    private volatile boolean hasToken;
    private String parsedText = "";
    private List<X509Certificate> parsed = List.of();

    public IdentityFolder(Path folder) {
        this.token = folder.resolve("token");
        this.plainText = folder.resolve("plain-text");
        this.authorities = folder.resolve("authorities.pem");
    }

    /** Returns whether a token has ever been seen. A pod without the volume for it has none. */
    private boolean hasToken() {
        hasToken = hasToken || !Files.notExists(token);
        return hasToken;
    }

    /**
     * Returns whether this pod cannot get a certificate, and so calls the operator in plain text. Reads at most two
     * directory entries.
     */
    public boolean isPlainText() {
        return !hasToken() || Files.exists(plainText);
    }

    /** Returns a message that explains why plain text is used, and what would change that. */
    String whyPlainText() {
        return hasToken()
                ? plainText + " says that this installation gives no certificates"
                : "this pod has no " + token
                        + ". For a certificate, recreate the pod with the current sidecar template, which mounts it";
    }

    /** Returns a message that says that the ConfigMap is missing, and what to do. */
    String missingAuthorities() {
        return "this agent waits for " + authorities
                + ", and calls the operator once it has a certificate. The operator writes that file to the ConfigMap"
                + " fusebox-authorities of this namespace, and the kubelet mounts it within two minutes."
                + " If it does not appear, check that the operator runs";
    }

    String token() throws IOException {
        return Files.readString(token);
    }

    /** Returns the operator's authorities; none as long as the ConfigMap is missing. Parses only a changed file. */
    synchronized List<X509Certificate> authorities() throws IOException, GeneralSecurityException {
        String text = Files.exists(authorities) ? Files.readString(authorities) : "";
        if (!text.equals(parsedText)) {
            parsed = List.copyOf(Pem.certificates(text));
            parsedText = text;
        }
        return parsed;
    }
}
