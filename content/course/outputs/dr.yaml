# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Local site:
      Role: Primary
    Remote site:
      Role: Recovery
      Nodes:
        node3.example.com
        node4.example.com
questions: {}
