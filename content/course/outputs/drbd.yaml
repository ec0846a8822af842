# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    r0 role:Primary
      disk:UpToDate
      node2.example.com role:Secondary
        peer-disk:UpToDate
questions:
  drbd-alone: |-
    r0 role:Primary
      disk:UpToDate
      node2.example.com connection:Connecting
