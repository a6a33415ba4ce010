package dev.fusebox.lab.qos.group;

/**
 * Counts real failures and their detections.
 *
 * @param causes the number of failures; a crash while the fuse is already burnt does not count
 * @param found the number of failures that all live members eventually learnt of
 */
public record DetectionCount(int causes, int found) {}
