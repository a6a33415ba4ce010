package dev.fusebox.operator.connection;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;
import java.util.Comparator;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;

/** Makes fabric8 send everything through a {@link ReconnectingHttpClient}. */
public final class ReconnectingClientFactory extends JdkHttpClientFactory {
    private final WatchMonitor watches;

    /** Creates a factory whose clients report to that monitor, and use its timeout. */
    public ReconnectingClientFactory(WatchMonitor watches) {
        this.watches = watches;
    }

    /** Returns the JDK's builder with another {@code build}. fabric8 calls that after it has configured TLS. */
    @Override
    protected HttpClient.Builder createNewHttpClientBuilder() {
        HttpClient.Builder jdk = super.createNewHttpClientBuilder();
        InvocationHandler calls = (builder, method, arguments) -> {
            if (method.getName().equals("build")) {
                return new ReconnectingHttpClient(jdk::build, watches);
            }
            if (method.getName().equals("sslParameters")) {
                ((SSLParameters) arguments[0]).setCipherSuites(chaCha20First());
            }
            Object result = method.invoke(jdk, arguments);
            return result instanceof HttpClient.Builder ? builder : result;
        };
        return (HttpClient.Builder)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {HttpClient.Builder.class}, calls);
    }

    /**
     * Returns the JDK's cipher suites in another order. The operator's JVM has only its first compiler, which lacks
     * the processor's instructions for AES-GCM, so ChaCha20 takes a quarter of the time.
     */
    private static String[] chaCha20First() {
        return Stream.of(((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites())
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toArray(String[]::new);
    }
}
