# Rank 0 saves two checkpoints, rank 19 hangs in its own code, and then a link is stuck. Only the last two burn the fuse.
members: 4
duration: 190s
detection: {hang: {burnAfterSeconds: 30, burnWhenAllWaitAfterSeconds: 40}}
job:
  ranks: {perMember: 8, tensor: 4, stages: 2, queue: 12}
  pauses:
  - {at: 15s, members: [m0], for: 20s}
  - {at: 45s, members: [m0], for: 20s}
  - {at: 75s, members: [m2], process: 3}
  - {at: 130s, members: [m3], cause: Link}
