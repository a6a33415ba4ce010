# Each checkpoint is silent for five limits. The first one is cut short three times, and then the limit is long enough.
members: 3
duration: 330s
detection: {hang: {burnWhenLifelessAfterSeconds: 10}}
job:
  ranks: {perMember: 2}
  pauses:
  - {at: 15s, members: [m0], for: 50s, life: Silent}
  - {at: 80s, members: [m0], for: 50s, life: Silent}
  - {at: 145s, members: [m0], for: 50s, life: Silent}
