- says: make the disk usable again
  without: xfs_repair
  fails: mended

- says: Recover all three orders
  without: lost+found
  fails: found

- says: the same outage can't do this damage again
  without: stonith-enabled
  fails: fencing

- says: even if both act at the same moment
  replace:
    ' pcmk_delay_base=5s': ''
  fails: weaknesses

- says: either node can run it
  replace:
    cleanup orders: cleanup orders node=node1.example.com
  fails: service
