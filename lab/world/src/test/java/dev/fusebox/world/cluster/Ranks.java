package dev.fusebox.world.cluster;

import java.util.List;

/** The world that a command is started with: its epoch, and the pods' names in the order of their ranks. */
record Ranks(long epoch, List<String> members) {}
