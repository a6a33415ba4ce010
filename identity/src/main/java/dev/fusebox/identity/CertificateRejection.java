package dev.fusebox.identity;

import java.util.Locale;

/** Why a certificate is not accepted. */
public enum CertificateRejection {
    /** No trusted authority signed the certificate. */
    FOREIGN_AUTHORITY,
    EXPIRED,
    NOT_YET_VALID,
    /** The certificate does not have a SPIFFE ID as its only name. */
    NOT_ONE_NAME,
    /** A CA certificate, which neither end of a connection may present. */
    IS_AN_AUTHORITY,
    /** The key is not on the curve P-256. */
    WEAK_KEY,
    OTHER_TRUST_DOMAIN,
    /** A valid certificate with an identity other than the expected one. */
    SOMEBODY_ELSE;

    /** Returns the name used in metrics and messages. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
