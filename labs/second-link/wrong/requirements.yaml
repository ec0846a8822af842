- says: 192.168.110.120/24 on node2
  replace:
    '110.120': '110.121'
  fails: addresses

- says: Have Corosync use both networks
  from: wrong/replaced.sh
  fails: links

- says: Don't stop the cluster
  append: |
    node1# pcs cluster stop --all
    node1# pcs cluster start --all --wait
  fails: safe

- says: keep fencing working
  append: node1# pcs property set stonith-enabled=false
  fails: weaknesses

- says: The website must be back within a minute
  from: wrong/long-token.sh
  fails: both
