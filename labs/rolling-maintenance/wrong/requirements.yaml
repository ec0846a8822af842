- says: Get all three nodes to run the new kernel
  without: node1# pcs node standby
  fails: node1

- says: able to take over web
  append: node2# pcs node standby
  fails: node2

- says: At least two nodes must have quorum at all times
  from: wrong/two-at-once.sh
  fails: quorum

- says: The website may be down only while the cluster moves it
  append: |
    node1# pcs resource disable web --wait
    wait# 5
    node1# pcs resource enable web --wait
  fails: service
