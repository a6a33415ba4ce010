package dev.fusebox.lab.qos.group;

import dev.fusebox.core.roster.DetectionSettings;

/**
 * A group's settings at one point of a sweep.
 *
 * @param parameter the swept value: phi, or a timeout or interval in milliseconds
 */
record SweepPoint(double parameter, DetectionSettings detection) {}
