package dev.fusebox.world.cluster;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the entries of all collections that a process holds, by the field that holds them, such as
 * {@code AgentStates.agents}. The walk follows the fields of the product's classes, and stops at the simulation's.
 */
public final class Retained {
    private static final Pattern PRODUCT = Pattern.compile("dev\\.fusebox\\.(operator|agent|core|api)\\..*");

    private final SortedMap<String, Integer> entries = new TreeMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Map.Entry<String, Object>> waiting = new ArrayDeque<>();

    private Retained() {}

    /** Returns the entries that the replica's hub holds. */
    public static SortedMap<String, Integer> by(Replica replica) {
        return new Retained().walkFrom(replica.hub);
    }

    /** Returns the entries that the pod's agent holds. */
    public static SortedMap<String, Integer> byAgentOf(SimPod pod) {
        SimAgent agent = pod.agent().orElseThrow();
        return new Retained().walkFrom(agent, agent.localApi);
    }

    private SortedMap<String, Integer> walkFrom(Object... roots) {
        Arrays.stream(roots).forEach(this::addFieldsOf);
        while (!waiting.isEmpty()) {
            Map.Entry<String, Object> next = waiting.remove();
            visit(next.getKey(), next.getValue());
        }
        return entries;
    }

    private void visit(String field, Object value) {
        switch (value) {
            case Map<?, ?> map -> {
                count(field, map.keySet());
                map.values().forEach(item -> add(field, item));
            }
            case Collection<?> items -> count(field, items);
            case Object[] items -> count(field, Arrays.asList(items));
            case Optional<?> optional -> add(field, optional.orElse(null));
            case AtomicReference<?> reference -> add(field, reference.get());
            default -> {
                if (PRODUCT.matcher(value.getClass().getName()).matches()) {
                    addFieldsOf(value);
                }
            }
        }
    }

    private void count(String field, Collection<?> items) {
        entries.merge(field, items.size(), Integer::sum);
        items.forEach(item -> add(field, item));
    }

    private void addFieldsOf(Object owner) {
        for (Field field : owner.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                try {
                    add(owner.getClass().getSimpleName() + "." + field.getName(), field.get(owner));
                } catch (IllegalAccessException closed) {
                    throw new IllegalStateException(field + " cannot be read", closed);
                }
            }
        }
    }

    private void add(String field, @Nullable Object value) {
        if (value != null && seen.add(value)) {
            waiting.add(Map.entry(field, value));
        }
    }
}
