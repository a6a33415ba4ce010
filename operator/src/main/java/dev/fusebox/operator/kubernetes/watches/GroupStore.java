package dev.fusebox.operator.kubernetes.watches;

import dev.fusebox.api.v1alpha1.FailureGroup;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Caches FailureGroups without their managed fields, which take most of their memory. Thread-safe. */
public final class GroupStore extends BasicItemStore<FailureGroup> {
    /** Creates an empty store. */
    public GroupStore() {
        super(Cache::metaNamespaceKeyFunc);
    }

    @Override
    public @Nullable FailureGroup put(String key, FailureGroup group) {
        group.getMetadata().setManagedFields(new ArrayList<>());
        return super.put(key, group);
    }
}
