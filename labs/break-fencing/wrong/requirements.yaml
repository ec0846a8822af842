- says: bring every node and the service back
  append: node2# pcs cluster stop
  fails: repaired

- says: repair the design
  without: [stonith-max-attempts, pcmk_reboot_timeout]
  fails: repaired
