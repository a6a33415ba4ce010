package dev.fusebox.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps of each watched object only what an informer needs to tell what changed: name, UID and version. The facts that were read from it
 * are kept elsewhere; whole objects of a large cluster would be hundreds of megabytes. Thread-safe.
 */
final class MetadataStore<T extends HasMetadata> extends BasicItemStore<T> {
    private final Supplier<T> blank;

    MetadataStore(Supplier<T> blank) {
        super(Cache::metaNamespaceKeyFunc);
        this.blank = blank;
    }

    @Override
    public @Nullable T put(String key, T object) {
        T stub = blank.get();
        stub.setMetadata(new ObjectMetaBuilder()
                .withNamespace(object.getMetadata().getNamespace())
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .withResourceVersion(object.getMetadata().getResourceVersion())
                .build());
        return super.put(key, stub);
    }

    @Override
    public boolean isFullState() {
        return false;
    }
}
