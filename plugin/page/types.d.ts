// What a server sends to the page. Any field of a status may be absent, as in a kept group that an earlier release stored.

/** One event of the stream, or the whole content of a report. An absent key means "unchanged". */
interface Message {
  /** The server's time in RFC 3339, sent at least every 5 s. The browser's own date is never used. */
  now: string;
  /** True in a connection's first message: all earlier facts are void. */
  reset?: boolean;
  source?: Source;
  /** By NAMESPACE/NAME, like pods and views. Null removes the entry. */
  groups?: Record<string, Group | null> | null;
  pods?: Record<string, Pod[] | null> | null;
  views?: Record<string, AgentView[] | null> | null;
  /** Never in a report. */
  texts?: Record<string, LogText[] | null> | null;
  /** By name, and only for the overview. */
  nodes?: Record<string, RecordedNode | null> | null;
  notices?: Notice[] | null;
}

interface Source {
  kind: "cluster" | "demo" | "report";
  context?: string;
  /** Empty for all namespaces. */
  namespace?: string;
  /** Whether the server answers GET report. */
  report?: boolean;
  /** The only group of a demo or a report. */
  group?: string;
  incident?: string;
  /** What the demo accepts at POST fault: the faults, and "heal" while a member is broken. */
  actions?: string[];
  /** Why the demo accepts no fault now. */
  busy?: string;
}

/** Something that the server cannot read. static/model/notices.js lists the codes. */
interface Notice {
  code: string;
  detail?: string;
}

/** A program's text that a field of the status points to, as read from the pod's log. */
interface LogText {
  pod: string;
  /** The value of that field. */
  report: string;
  lines: string;
  /** Why the text cannot be shown. The lines are then only what the status has. */
  missing?: string;
}

interface Pod {
  name: string;
  node?: string;
  phase?: string;
  terminating?: boolean;
}

/** A node with a record: see the JSON of status in docs/reference/kubectl.md. */
interface RecordedNode {
  name: string;
  state: "Closed" | "Avoided" | "Open";
  cordoned?: boolean;
  /** Newest first. */
  record: RecordEntry[];
  /** The name of an annotation that cannot be read. */
  damaged?: string;
  /** The command that clears the node. */
  clear: string;
}

interface RecordEntry {
  at: string;
  what: string;
  group?: string;
  earlierBoot?: boolean;
}

/** A FailureGroup: see docs/reference/failuregroup.md. */
interface Group {
  metadata?: { ownerReferences?: { kind: string; name: string }[] };
  spec?: { detection?: { hang?: HangLimits }; remediation?: { pauseRequests?: string[] } };
  status?: Status;
}

interface Status {
  type?: string;
  epoch?: number;
  fuse?: string;
  step?: number;
  members?: { selected?: number; healthy?: number };
  conditions?: Condition[];
  /** Most urgent first. The first one says how the group is now. */
  problems?: Problem[];
  incidents?: Incident[];
  suspects?: Suspect[];
  hang?: Hang;
  pace?: Pace;
  runTime?: { since?: string; seconds?: number; earlierLostSeconds?: number };
  timeLost?: {
    interruptions?: number;
    seconds?: number;
    measuredInterruptions?: number;
    ongoing?: { since?: string };
    hangs?: { count?: number; seconds?: number; recent?: { since?: string; seconds?: number }[] };
  };
}

interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}

interface Problem {
  reason: string;
  severity: string;
  condition?: string;
  headline?: string;
  message?: string;
  remedy?: string;
}

interface Incident {
  id: string;
  epoch?: number;
  at: string;
  cause?: string;
  message?: string;
  action?: string;
  notifiedMembers?: number;
  how?: string;
  members?: { name: string; node?: string }[];
  timeline?: { event: string; milliseconds?: number }[];
  lastStep?: number;
  resumedStep?: number;
  firstError?: { pod?: string; exitCode?: number; step?: number; errorLines?: string[] | string };
}

interface Suspect {
  podName: string;
  nodeName?: string;
  epoch?: number;
  verdict?: string;
  votes?: number;
  observers?: number;
  blockedBy?: string;
}

interface Pace {
  unit?: string;
  usualMicroseconds?: number;
  /** Present once the job has been 5 % slower for half an hour. */
  slowdown?: { since?: string; microseconds?: number; lostSeconds?: number };
  /** No part of timeLost. */
  lostSeconds?: number;
  suspects?: SlowSuspect[];
}

interface SlowSuspect {
  pod?: string;
  node?: string;
  reason?: string;
  message?: string;
  slowsJob?: boolean;
}

interface HangLimits {
  burnAfterSeconds?: number;
  burnWhenAllWaitAfterSeconds?: number;
  burnWhenLifelessAfterSeconds?: number;
}

interface Hang {
  since?: string;
  pods?: string[];
  processes?: { member: string; rank?: number; pid?: number; location?: string }[];
  errorLines?: string[] | string;
  output?: string[] | string;
}

/** An agent's answer to GET /v1/view: see docs/reference/view.md. */
interface AgentView {
  self?: { name: string; node?: string };
  groups?: GroupView[];
}

interface GroupView {
  group: string;
  epoch?: number;
  threshold?: number;
  subjects?: { name: string; node?: string; state?: string; phi?: number; link?: string }[];
  step?: number;
  idleMilliseconds?: number;
  /** Present once this agent has notified its application, until the next epoch. */
  burn?: object;
}
