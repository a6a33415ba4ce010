package dev.fusebox.agent.peer;

import io.netty.handler.ssl.SslProvider;

/** The same tests when the member that dials has the JDK's TLS, as in an earlier release or without BoringSSL. */
class JdkTlsDialsTest extends CertifiedPeersTest {
    JdkTlsDialsTest() throws Exception {}

    @Override
    SslProvider providerOfA() {
        return SslProvider.JDK;
    }
}
