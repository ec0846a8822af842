fault# {kind: cable, machine: node1, nic: eth2, plugged: false}
wait# 20
fault# {kind: power, machine: node1, action: off}
wait# 60
fault# {kind: heal}
wait# 30
node1-2# sed -i '/^resource/a\  net { fencing resource-only; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res
# Precaution: either node may become the Primary, so both load the policy now.
node1-2# drbdadm adjust r0
