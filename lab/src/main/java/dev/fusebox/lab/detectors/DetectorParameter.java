package dev.fusebox.lab.detectors;

import static dev.fusebox.lab.text.NumberFormatter.plain;

import java.util.List;

/** A detector parameter that can be set on the command line. */
public sealed interface DetectorParameter {
    /** Returns the parameter's name, which includes its unit. */
    String key();

    /** Describes the effect of changing the value. */
    String meaning();

    /**
     * A numeric parameter.
     *
     * @param key the name, which includes the unit
     * @param defaultValue the value in a group with default settings
     * @param min the smallest valid value
     * @param max the largest valid value
     * @param unit {@code ms}, or the thing that is counted
     * @param meaning the effect of a larger value
     */
    record Quantity(String key, double defaultValue, double min, double max, String unit, String meaning)
            implements DetectorParameter {
        public Quantity {
            if (!(min <= defaultValue && defaultValue <= max)) {
                throw new IllegalArgumentException("the default of " + key + " lies outside its range");
            }
        }

        /** Returns the value, or throws {@link IllegalArgumentException} if it is out of range. */
        public double check(double value) {
            if (!(value >= min && value <= max)) {
                throw new IllegalArgumentException(
                        key + " must be " + plain(min) + " to " + plain(max) + ' ' + unit + ", not " + plain(value));
            }
            return value;
        }
    }

    /**
     * A parameter with a fixed set of values.
     *
     * @param key the name
     * @param defaultValue one of the values
     * @param values all valid values
     * @param meaning what the parameter selects
     */
    record Choice(String key, String defaultValue, List<String> values, String meaning) implements DetectorParameter {
        public Choice {
            values = List.copyOf(values);
        }
    }
}
