package dev.fusebox.operator.kubernetes.watches;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the rights that the API server denied. Logs one line when a right is first denied, and one when it is granted.
 * Callers retry silently; a missing right never ends the process. Thread-safe.
 */
public final class DeniedPermissions {
    private static final Logger LOG = LoggerFactory.getLogger(DeniedPermissions.class);

    private final Set<RbacPermission> missing = ConcurrentHashMap.newKeySet();
    private final Consumer<List<RbacPermission>> changed;

    /**
     * Creates a tracker with no missing rights.
     *
     * @param changed receives the missing rights after each change; must not block
     */
    public DeniedPermissions(Consumer<List<RbacPermission>> changed) {
        this.changed = changed;
    }

    /** Records that the API server denied the right. */
    public void denied(RbacPermission right, String without) {
        if (missing.add(right)) {
            LOG.error(
                    "right missing: the operator's service account may not {}; until that is granted, {}",
                    right.text(),
                    without);
            changed.accept(missing());
        }
    }

    /** Records that the API server granted the right. */
    public void granted(RbacPermission right) {
        if (missing.remove(right)) {
            LOG.info("right granted: {}", right.text());
            changed.accept(missing());
        }
    }

    /** Returns the missing rights, sorted. */
    public List<RbacPermission> missing() {
        return missing.stream()
                .sorted(Comparator.comparing(RbacPermission::text))
                .toList();
    }
}
