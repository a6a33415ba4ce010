package dev.fusebox.agent.peer;

import io.netty.handler.ssl.SslProvider;

/** The same tests when the member that accepts has the JDK's TLS, as without BoringSSL. */
class JdkTlsAcceptsTest extends CertifiedPeersTest {
    JdkTlsAcceptsTest() throws Exception {}

    @Override
    SslProvider providerOfB() {
        return SslProvider.JDK;
    }
}
