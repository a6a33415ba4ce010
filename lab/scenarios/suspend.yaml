# A host is suspended with its kernel for ten seconds. The operator is down when it comes back.
members: 8
duration: 30s
faults:
- {at: 10s, until: 20s, suspend: [m7]}
- {at: 15s, operator: down}
