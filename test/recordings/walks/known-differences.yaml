- reason: After the node whose pacemaker-based was killed has been fenced, our DC goes idle without promoting another instance.
  cases: [walk-102-one-kill:5]
