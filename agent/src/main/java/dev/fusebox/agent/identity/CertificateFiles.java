package dev.fusebox.agent.identity;

import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Duration;
import java.util.logging.Logger;

/**
 * Loads an externally managed certificate, outside Kubernetes, from the PEM files {@code tls.key}, {@code tls.crt} and
 * {@code ca.crt}. Not thread-safe.
 */
public final class CertificateFiles {
    private static final Logger LOG = Logger.getLogger(CertificateFiles.class.getName());
    private static final int WARN_AT_PART_OF_LIFE = 10;

    private final Path folder;
    private final TlsCredentials credentials;
    private String seen = "";
    private boolean warned;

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
            credentials.use(verified(Credential.ofPem(found)));
            warned = false;
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the certificate in " + folder + " cannot be used: " + unusable.getMessage());
        }
    }

    private Credential verified(Credential credential) throws GeneralSecurityException {
        String self = credentials.identity().self().toString();
        if (SpiffeId.of(credential.certificate())
                .filter(name -> name.isAgentOf(self))
                .isEmpty()) {
            throw new GeneralSecurityException("it is not this member's. Its SPIFFE ID must end with /pod/" + self);
        }
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(credential.key());
        byte[] signed = signature.sign();
        signature.initVerify(credential.certificate().getPublicKey());
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("tls.key is not the key of tls.crt");
        }
        return credential;
    }

    /** Loads the files if they have changed. Keeps the current certificate if they are unusable. */
    public void reloadIfChanged() {
        try {
            load();
        } catch (IOException broken) {
            LOG.warning("keeping the current certificate: " + broken.getMessage());
        }
        credentials.own().ifPresent(this::warnOfExpiry);
    }

    private void warnOfExpiry(Credential own) {
        Duration reserve = Duration.between(own.begin(), own.end()).dividedBy(WARN_AT_PART_OF_LIFE);
        if (!warned && credentials.left().orElseThrow().compareTo(reserve) < 0) {
            warned = true;
            LOG.warning("the certificate in " + folder + " is valid only until " + own.end()
                    + ". Other members refuse it after that. Replace the files");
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
