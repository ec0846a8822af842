# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    +-------------+---------+---------+------+
    | Domain name | Status  | Address | Port |
    +-------------+---------+---------+------+
    | node2       | running | ::      | 7755 |
    +-------------+---------+---------+------+
    Chassis Power is on
questions: {}
