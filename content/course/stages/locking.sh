# The lock manager runs on all three.
# world: after-shared
node1-3# dnf -y --enablerepo=resilientstorage install dlm gfs2-utils
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence clone interleave=true --wait
