# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    lo               UNKNOWN        127.0.0.1/8
    eth0             UP             192.168.122.188/24
    eth1             UP             192.168.90.110/24
  - |-
    MS Name/IP address         Stratum Poll Reach LastRx Last sample
    ===============================================================================
    ^* 198.51.100.1              2   6    37     60    -709us[ -161us] +/-   14ms
    ^+ 198.51.100.2              2   6    37     60    +312us[ +664us] +/-   17ms
    ^+ 198.51.100.3              2   6    37     60    -815us[ -267us] +/-   20ms
    ^+ 198.51.100.4              2   6    37     60    +418us[ +770us] +/-   23ms
questions:
  net-prefix: |-
    eth1             UP             192.168.90.110/32
    1 packets transmitted, 0 received, +1 errors, 100% packet loss, time 0ms
