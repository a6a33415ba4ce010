package dev.fusebox.agent.peer;

import io.netty.handler.ssl.SslProvider;

/** The same tests when the member that dials has the JDK's TLS, as without BoringSSL. */
class JdkTlsDialsTest extends CertifiedPeersTest {
    JdkTlsDialsTest() throws Exception {}

    @Override
    SslProvider providerOfA() {
        return SslProvider.JDK;
    }
}
