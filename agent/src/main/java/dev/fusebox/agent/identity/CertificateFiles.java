package dev.fusebox.agent.identity;

import dev.fusebox.identity.Credential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.logging.Logger;

/**
 * Loads an externally managed certificate, outside Kubernetes, from the PEM files {@code tls.key}, {@code tls.crt} and
 * {@code ca.crt}. Not thread-safe.
 */
public final class CertificateFiles {
    private static final Logger LOG = Logger.getLogger(CertificateFiles.class.getName());

    private final Path folder;
    private final TlsCredentials credentials;
    private String seen = "";

    public CertificateFiles(Path folder, TlsCredentials credentials) {
        this.folder = folder;
        this.credentials = credentials;
    }

    /** Loads the files. Throws with a one-line message if they are unusable. */
    public void load() throws IOException {
        String found = read("tls.key") + read("tls.crt") + read("ca.crt");
        if (found.equals(seen)) {
            return;
        }
        seen = found;
        try {
            credentials.use(Credential.ofPem(found));
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the certificate in " + folder + " cannot be used: " + unusable.getMessage());
        }
    }

    /** Loads the files if they have changed. Keeps the current certificate if they are unusable. */
    public void reloadIfChanged() {
        try {
            load();
        } catch (IOException broken) {
            LOG.warning("certificate not changed: " + broken.getMessage());
        }
    }

    private String read(String name) throws IOException {
        try {
            return Files.readString(folder.resolve(name));
        } catch (IOException missing) {
            throw new IOException("--tls: " + folder.resolve(name) + " cannot be read");
        }
    }
}
