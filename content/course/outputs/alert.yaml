# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - "00:09:28.276000: Node 'node3.example.com' is now 'lost'"
questions: {}
