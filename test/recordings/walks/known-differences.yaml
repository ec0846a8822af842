- reason: "chance: The real DC counted the failure twice. In walk-02:11 it counted once, as ours does."
  cases: [walk-21:4, walk-22:8, walk-305:6, walk-305:8, walk-402:12]
- reason: "chance: The real node survived this kill of pacemaker-based, and was fenced after the next."
  cases: [walk-102:5]
- reason: "chance: The real node rejoined before the DC planned again. In walk-403:15 it was fenced, as ours is."
  cases: [walk-402:13]
- reason: "chance: The real DC planned again before the node rejoined, and fenced it. In walk-404:18 it survived, as ours does."
  cases: [walk-403:24]
- reason: "chance: The lost DC was not the elected attribute writer, so nobody wrote an erased fail count again. Our DC always is."
  cases: [walk-404:23]
- reason: "The joining node's CIB was one update ahead of the DC's, so its empty history replaced everyone's and hid a fail count. Ours keeps the history."
  cases: [walk-406:28]
