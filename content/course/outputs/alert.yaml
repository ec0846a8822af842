# Recorded from the simulator; see docs/students/course.md.
text:
  - "00:09:28.276000: Node 'node3.example.com' is now 'lost'"
questions: {}
