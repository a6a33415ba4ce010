package dev.fusebox.core.detect;

/**
 * A ring buffer of the latest samples. Statistics are recomputed on each call, so rounding errors do not accumulate.
 */
final class SampleWindow {
    private final double[] samples;
    private int size;
    private int next;

    SampleWindow(int capacity) {
        this.samples = new double[capacity];
    }

    void add(double sample) {
        samples[next] = sample;
        next = (next + 1) % samples.length;
        size = Math.min(size + 1, samples.length);
    }

    void clear() {
        size = 0;
        next = 0;
    }

    /** Returns the oldest sample. The window must not be empty. */
    double oldest() {
        return samples[size < samples.length ? 0 : next];
    }

    double mean() {
        double sum = 0;
        for (int i = 0; i < size; i++) {
            sum += samples[i];
        }
        return sum / size;
    }

    /** Returns the population standard deviation. */
    double deviation() {
        double mean = mean();
        double squares = 0;
        for (int i = 0; i < size; i++) {
            squares += (samples[i] - mean) * (samples[i] - mean);
        }
        return Math.sqrt(squares / size);
    }
}
