package dev.fusebox.harness.observe;

import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.function.Consumer;

/** Starts informers that survive outages of the API server. */
public final class Informers {
    private Informers() {}

    /** Returns once everything that is there has arrived. An informer left to itself stops for good at the first answer that is no event. */
    public static <T> SharedIndexInformer<T> start(Informable<T> what, ResourceEventHandler<T> arrivals) {
        SharedIndexInformer<T> informer =
                what.runnableInformer(0).addEventHandler(arrivals).exceptionHandler((started, fault) -> started);
        informer.run();
        return informer;
    }

    /** Passes on each object that is added or changed, and each that is deleted. */
    public record Handler<T>(Consumer<T> changed, Consumer<T> deleted) implements ResourceEventHandler<T> {
        @Override
        public void onAdd(T object) {
            changed.accept(object);
        }

        @Override
        public void onUpdate(T before, T object) {
            changed.accept(object);
        }

        @Override
        public void onDelete(T object, boolean finalStateUnknown) {
            deleted.accept(object);
        }
    }
}
