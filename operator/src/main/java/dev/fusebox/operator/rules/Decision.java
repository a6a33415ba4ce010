package dev.fusebox.operator.rules;

import java.util.Optional;

/** The action that the spec calls for because of one member, and the first reason against it. */
public record Decision(String podUid, String podName, Action action, Optional<Reason> blockedBy) {}
