# m0 saves two checkpoints, all members evaluate, then m3 hangs in its own code. Only the hang burns the fuse.
members: 6
duration: 150s
detection: {hang: {burnAfterSeconds: 30}}
job:
  pauses:
  - {at: 15s, members: [m0], for: 20s}
  - {at: 45s, members: [m0], for: 20s}
  - {at: 75s, for: 10s}
  - {at: 100s, members: [m3]}
