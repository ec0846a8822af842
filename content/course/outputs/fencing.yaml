# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      PR generation=0x4, 4 registered reservation keys follow:
        0x841f0003
        0x841f0002
        0x841f0001
        0x841f0000
  - |2-
      PR generation=0x5, 3 registered reservation keys follow:
        0x841f0003
        0x841f0002
        0x841f0000
questions:
  fencing-refused: |-
    dd: error writing '/dev/sdb': Invalid exchange
      PR generation=0x5, 3 registered reservation keys follow:
        0x841f0003
        0x841f0002
        0x841f0000
  fencing-unlisted: |-
    sdb
      PR generation=0xa, 4 registered reservation keys follow:
    sdc
      PR generation=0x6, there are NO registered reservation keys
