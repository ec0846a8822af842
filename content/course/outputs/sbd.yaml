# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    ==Dumping header on disk /dev/vdc
    Header version     : 2.1
    UUID               : 4200fab5-0ab4-4c8c-a961-efb9299f2132
    Number of slots    : 255
    Sector size        : 512
    Timeout (watchdog) : 5
    Timeout (allocate) : 2
    Timeout (loop)     : 1
    Timeout (msgwait)  : 10
    ==Header on disk /dev/vdc is dumped
questions:
  sbd-timeouts: |-
    SBD_DELAY_START=no
    SBD_STARTMODE=always
    SBD_WATCHDOG_TIMEOUT=5

    Watchdogs:
      node1: /dev/watchdog
      node2: /dev/watchdog
    Options:
    Device:
      votes: 1
      Model: net
        algorithm: ffsplit
        host: qdevice
