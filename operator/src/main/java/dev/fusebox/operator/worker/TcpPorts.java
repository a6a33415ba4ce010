package dev.fusebox.operator.worker;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Tries ports with real connections. Thread-safe. */
public final class TcpPorts implements Ports {
    @Override
    public Set<Target> answering(Set<Target> targets) {
        Set<Target> answered = ConcurrentHashMap.newKeySet();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            targets.forEach(target -> threads.execute(() -> {
                if (answers(target)) {
                    answered.add(target);
                }
            }));
        }
        return answered;
    }

    private static boolean answers(Target target) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(target.address(), target.port()), (int) WAIT.toMillis());
            return true;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException timeoutOrNoRoute) {
            return false;
        }
    }
}
