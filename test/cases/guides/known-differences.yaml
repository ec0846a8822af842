- reason: Guest nodes are not simulated.
  cases:
    - hypervisor/guide-virtualdomain-guest:15
- reason: Samba and CTDB are not simulated.
  cases:
    - servers/guide-samba-ctdb:21
    - servers/guide-samba-ctdb:22
    - servers/guide-samba-ctdb:25
    - servers/guide-samba-ctdb:26
    - servers/guide-samba-ctdb:30
    - servers/guide-samba-ctdb:33
