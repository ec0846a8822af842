# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    active
    hacluster PS 2023-05-08 -1 -1 -1 -1 (Password set, SHA512 crypt.)
    cockpit dhcpv6-client high-availability ssh
questions:
  hosts-ssh-unreachable: |-
    1 packets transmitted, 1 received, 0% packet loss, time 0ms
    node3: Authorized
    Error: Unable to communicate with node2
  hosts-ssh-password: |-
    node1: Authorized
    Error: node2: Username and/or password is incorrect
