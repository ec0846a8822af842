# Recorded from the simulator; see docs/course.md.
text:
  - "00:09:26.272000: Node 'node3.example.com' is now 'lost'"
questions: {}
