package dev.fusebox.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroup;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import org.junit.jupiter.api.Test;

class GroupStoreTest {
    @Test
    void groupCacheStripsManagedFields() {
        FailureGroup group = new FailureGroup();
        group.getMetadata().getManagedFields().add(new ManagedFieldsEntry());
        GroupStore store = new GroupStore();
        store.put("shop/cart", group);
        assertThat(store.get("shop/cart").getMetadata().getManagedFields()).isEmpty();
    }
}
