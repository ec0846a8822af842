# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Location Constraints:
    Ordering Constraints:
      promote data-clone then start web (kind:Mandatory)
    Colocation Constraints:
      web with data-clone (score:INFINITY) (rsc-role:Started) (with-rsc-role:Promoted)
    Ticket Constraints:
questions:
  drbd-cluster-standalone: |-
    r0 role:Secondary
      disk:UpToDate
      node2.example.com connection:StandAlone

    [   97.995000] drbd r0 node2.example.com: helper command: /sbin/drbdadm initial-split-brain
    [   97.995000] drbd r0/0 drbd0: Split-Brain detected but unresolved, dropping connection!
    [   97.995000] drbd r0 node2.example.com: helper command: /sbin/drbdadm split-brain
