package dev.fusebox.lab.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Assigns numbers to values, from 0; equal values get the same number. An interned value must not change.
 *
 * @param <T> the type of the values
 */
final class Interner<T> {
    private final Map<T, Integer> numbers = new HashMap<>();
    private final List<T> values = new ArrayList<>();

    /** Returns the number of the value, at most 65535, because a packed state stores it in 16 bits. */
    char number(T value) {
        int number = numbers.computeIfAbsent(value, v -> {
            values.add(v);
            return values.size() - 1;
        });
        if (number > Character.MAX_VALUE) {
            throw new IllegalStateException("more than 65536 different values: lower the bounds");
        }
        return (char) number;
    }

    T value(int number) {
        return values.get(number);
    }
}
