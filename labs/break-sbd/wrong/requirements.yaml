- says: bring every node and the service back
  append: node2# pcs cluster stop
  fails: repaired

- says: repair the design
  from: wrong/stonith-timeout.sh
  fails: search
