- says: the cluster PRsite
  replace:
    PRsite: main
  fails: clusters

- says: Create and start the cluster DRsite
  append: node3# pcs cluster stop --all
  fails: clusters

- says: PRsite as the primary site
  without: set-recovery-site
  append: node3# pcs dr set-recovery-site node1.example.com
  fails: roles

- says: All four nodes must know both roles
  append: node2# rm -f /var/lib/pcsd/disaster-recovery
  fails: roles
