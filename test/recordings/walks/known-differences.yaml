- reason: "chance: The real DC counted the failure twice. In walk-02:11 it counted once, as ours does."
  cases: [walk-21:4, walk-22:8, walk-305:6, walk-305:8]
- reason: "chance: The real node survived this kill of pacemaker-based, and was fenced after the next."
  cases: [walk-102:5]
