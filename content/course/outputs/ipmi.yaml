# Recorded from the simulator; see docs/students/course.md.
text:
  - |-
    +-------------+---------+---------+------+
    | Domain name | Status  | Address | Port |
    +-------------+---------+---------+------+
    | node2       | running | ::      | 7755 |
    +-------------+---------+---------+------+
    Chassis Power is on
questions: {}
