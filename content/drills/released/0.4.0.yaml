# What the drills of release 0.4.0 were drawn and built from. Results of that release depend on it: never edit it.
bases:
  web: [httpd, local-pages, cluster, address, apache, start]
  pair: [httpd, local-pages, cluster, delay, address, unit, start]
  san: [httpd, iscsi, cluster, delay, volume, address, apache, start]
  nfs: [cluster, delay, volume, nfs, address, start]
  gfs2: [httpd, cluster, gfs2, address, unit, on-gfs2, start]
  drbd: [httpd, cluster, delay, drbd, address, unit, start]
scripts:
  address: |
    a# pcs -f /tmp/cib.xml resource create {{vip}} ocf:heartbeat:IPaddr2 ip={{address}} cidr_netmask=24 --group {{group}}
  apache: |
    a# pcs -f /tmp/cib.xml resource create {{server}} ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status op monitor interval=20s --group {{group}}
  cluster: |
    # The cluster, with a fence device for each node.
    nodes# dnf -y --enablerepo=highavailability install fence-agents-virsh
    host# echo root:{{password}} | chpasswd
    client# echo 'hypervisor 192.168.122.1 root {{password}}' > /root/passwords; chmod 600 /root/passwords
    a# pcs host auth -u hacluster -p centos {{nodes}}
    a# pcs cluster setup {{cluster}} {{nodes}} --enable --start --wait=120
    a# pcs cluster cib /tmp/cib.xml
    a# for node in {{nodes}}; do pcs -f /tmp/cib.xml stonith create fence-$node fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_map=$node:$node; done
    a# pcs -f /tmp/cib.xml resource defaults update resource-stickiness=100
  delay: |
    # Of two nodes, the first wins a fence race.
    a# pcs -f /tmp/cib.xml stonith update fence-{{a}} pcmk_delay_base=10s
  drbd: |
    # Each node has a copy of the file system.
    nodes# dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils; firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload
    nodes# cat > /etc/drbd.d/{{lv}}.res <<END
    resource {{lv}} {
      device /dev/drbd0; disk {{disk}}; meta-disk internal;
      on {{a}}.example.com { address {{addressA}}:7788; }
      on {{b}}.example.com { address {{addressB}}:7788; }
    }
    END
    nodes# drbdadm create-md {{lv}} && drbdadm up {{lv}}
    a# drbdadm primary --force {{lv}} && mkfs.xfs {{device}} && mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt && drbdadm wait-sync {{lv}} && drbdadm secondary {{lv}}
    a# pcs -f /tmp/cib.xml resource create mirror ocf:linbit:drbd drbd_resource={{lv}} op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable clone-max=2 notify=true
    a# pcs -f /tmp/cib.xml resource create {{fs}} ocf:heartbeat:Filesystem device={{device}} directory={{directory}} fstype=xfs --group {{group}}
    a# pcs -f /tmp/cib.xml constraint colocation add {{group}} with Promoted mirror-clone id=with-primary
    a# pcs -f /tmp/cib.xml constraint order promote mirror-clone then start {{group}} id=promote-first
  gfs2: |
    # A file system that all nodes mount. It needs the lock manager to be running.
    nodes# dnf -y --enablerepo=resilientstorage install dlm gfs2-utils lvm2-lockd; sed -i 's/^.*use_lvmlockd = .*/\tuse_lvmlockd = 1/' /etc/lvm/lvm.conf
    a# pcs -f /tmp/cib.xml property set no-quorum-policy=freeze
    a# pcs -f /tmp/cib.xml resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group locking
    a# pcs -f /tmp/cib.xml resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group locking
    a# pcs -f /tmp/cib.xml resource clone locking interleave=true
    a# pcs cluster cib-push /tmp/cib.xml --config --wait=60; pcs cluster cib /tmp/cib.xml
    a# vgcreate --shared {{vg}} {{disk}} && lvcreate --activate sy -l 100%FREE -n {{lv}} {{vg}} && mkfs.gfs2 -O -j3 -p lock_dlm -t {{cluster}}:{{lv}} {{device}}
    a# mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt
    others# lvmdevices --adddev {{disk}}; vgchange --lock-start {{vg}}
    a# pcs -f /tmp/cib.xml resource create {{lvm}} ocf:heartbeat:LVM-activate vgname={{vg}} lvname={{lv}} activation_mode=shared vg_access_mode=lvmlockd --group shared
    a# pcs -f /tmp/cib.xml resource create {{fs}} ocf:heartbeat:Filesystem device={{device}} directory={{directory}} fstype=gfs2 op monitor interval=20s on-fail=fence --group shared
    a# pcs -f /tmp/cib.xml resource clone shared interleave=true
    a# pcs -f /tmp/cib.xml constraint order locking-clone then shared-clone id=locking-first; pcs -f /tmp/cib.xml constraint colocation add shared-clone with locking-clone
  httpd: |
    nodes# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
    nodes# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/status.conf
  iscsi: |
    # One LUN, which each node reaches over two networks.
    store# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
    store# mkdir /var/lib/luns; targetcli backstores/fileio create {{lv}} /var/lib/luns/{{lv}}.img 1G; targetcli iscsi/ create {{iqn}}:{{store}}
    store# targetcli iscsi/{{iqn}}:{{store}}/tpg1/luns create /backstores/fileio/{{lv}}
    store# for node in {{nodes}}; do targetcli iscsi/{{iqn}}:{{store}}/tpg1/acls create {{iqn}}:$node; done; targetcli saveconfig
    nodes# dnf -y install iscsi-initiator-utils device-mapper-multipath; mpathconf --enable --with_multipathd y
    nodes# echo InitiatorName={{iqn}}:{{node}} > /etc/iscsi/initiatorname.iscsi
    nodes# for portal in {{portal1}} {{portal2}}; do iscsiadm -m discovery -t sendtargets -p $portal --login; done; sleep 3
  local-pages: |
    nodes# echo {{record}} > /var/www/html/records.txt
  nfs: |
    nodes# dnf -y install nfs-utils; firewall-cmd --permanent --add-service=nfs; firewall-cmd --reload
    client# dnf -y install nfs-utils
    a# pcs -f /tmp/cib.xml resource create {{server}} ocf:heartbeat:nfsserver nfs_shared_infodir={{directory}}/nfsinfo --group {{group}}
    a# pcs -f /tmp/cib.xml resource create {{export}} ocf:heartbeat:exportfs clientspec={{public}}.0/24 options=rw,sync,no_root_squash directory={{directory}} fsid=0 --group {{group}}
  on-gfs2: |
    a# pcs -f /tmp/cib.xml constraint order shared-clone then {{group}}; pcs -f /tmp/cib.xml constraint colocation add {{group}} with shared-clone
  start: |
    # The service prefers the first node, then the second.
    a# pcs -f /tmp/cib.xml constraint location {{group}} prefers {{a}}=50 {{b}}=25
    a# pcs cluster cib-push /tmp/cib.xml --config; rm /tmp/cib.xml
  unit: |
    a# pcs -f /tmp/cib.xml resource create {{server}} systemd:httpd op monitor interval=20s --group {{group}}
  volume: |
    # A volume group that one node at a time owns.
    nodes# sed -i 's/^.*system_id_source = .*/\tsystem_id_source = "uname"/' /etc/lvm/lvm.conf
    a# vgcreate --setautoactivation n {{vg}} {{disk}} && lvcreate -l 100%FREE -n {{lv}} {{vg}} && mkfs.xfs {{device}}
    a# mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt && vgchange -an {{vg}}
    others# lvmdevices --adddev {{disk}}
    a# pcs -f /tmp/cib.xml resource create {{lvm}} ocf:heartbeat:LVM-activate vgname={{vg}} vg_access_mode=system_id --group {{group}}
    a# pcs -f /tmp/cib.xml resource create {{fs}} ocf:heartbeat:Filesystem device={{device}} directory={{directory}} fstype=xfs --group {{group}}
causes:
  anti-colocation:
    topic: constraints
    bases: [web, pair, san]
    breaks: [takeover]
    change: |
      a# pcs resource create backup ocf:pacemaker:Dummy --disabled meta priority=10; pcs constraint location backup prefers {{b}}=200; pcs resource enable backup --wait
      a# pcs constraint colocation add {{group}} with backup -INFINITY id=away-from-backup
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  apache-config-path:
    topic: agents
    bases: [web]
    incident:
      symptom: down
      needs: [stop, takeover]
      do: a# pcs resource update {{server}} configfile=/etc/httpd/conf/httpd.con
  blocked-port:
    topic: membership
    bases: [web]
    change: c# printf '[Unit]\nDescription=Site hardening\nAfter=firewalld.service\nBefore=corosync.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/sbin/iptables -A INPUT -p udp --dport 5405 -j DROP\nExecStart=/usr/sbin/iptables -A OUTPUT -p udp --dport 5405 -j DROP\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/hardening.service; systemctl daemon-reload
    incident:
      symptom: degraded
      needs: [fencing, quorum, boot]
      do: c# systemctl enable --now hardening
  config-drift:
    topic: agents
    bases: [web, pair, gfs2, drbd]
    breaks: [takeover]
    change: |
      a# echo 'KeepAliveTimeout 15' > /etc/httpd/conf.d/tuning.conf
      b# echo 'KeepAliveTimout 15' > /etc/httpd/conf.d/tuning.conf
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  devices-file:
    topic: lvm
    bases: [san, nfs]
    breaks: [takeover]
    change: b# lvmdevices --deldev {{disk}}
    latent: true
    incident:
      symptom: down
      bases: [nfs]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  disabled-dependency:
    topic: constraints
    bases: [web, pair]
    change: a# pcs resource create licence ocf:pacemaker:Dummy --wait; pcs constraint order licence then {{group}}
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs resource disable licence
  drbd-config-missing:
    topic: drbd
    bases: [drbd]
    breaks: [storage, takeover]
    incident:
      symptom: degraded
      needs: [fencing, quorum, boot]
      do: b# pcs cluster stop --force; mv /etc/drbd.d/{{lv}}.res /etc/drbd.d/{{lv}}.res.bak; pcs cluster start
  drbd-port-closed:
    topic: drbd
    bases: [drbd]
    breaks: [storage]
    change: nodes# firewall-cmd --permanent --remove-port=7788/tcp
    latent: true
  drbd-split-brain:
    topic: drbd
    bases: [drbd]
    breaks: [storage, takeover]
    change: |
      a# pcs resource unmanage mirror-clone --monitor
      b# drbdadm disconnect {{lv}}; drbdadm primary --force {{lv}}; mount {{device}} /mnt; echo restored > /mnt/records.txt; umount /mnt; drbdadm secondary {{lv}}
      a# date > {{directory}}/updated.txt; sync
      b# drbdadm connect {{lv}}; sleep 15; pcs resource manage mirror-clone --monitor
    latent: true
  enabled-outside:
    topic: agents
    bases: [pair]
    breaks: [boot]
    change: b# pcs resource meta {{server}} multiple-active=block
    incident:
      symptom: degraded
      needs: [quorum, stop, fencing, takeover]
      do: b# pcs cluster stop --force; systemctl enable --now httpd; pcs cluster start
  exclusive-activation:
    topic: gfs2
    bases: [gfs2]
    breaks: [storage]
    incident:
      symptom: degraded
      needs: [stop, takeover]
      do: a# pcs resource update {{lvm}} activation_mode=exclusive
  export-clientspec:
    topic: nfs
    bases: [nfs]
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs resource update {{export}} clientspec={{heartbeat}}.0/24
  export-read-only:
    topic: nfs
    bases: [nfs]
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs resource update {{export}} options=sync,no_root_squash
  fail-count:
    topic: agents
    bases: [pair]
    breaks: [recovery]
    change: |
      a# pcs resource meta {{server}} migration-threshold=1; pkill -9 httpd
      wait# 40
    incident:
      symptom: down
      needs: [stop, takeover, fencing, quorum]
      do: b# pkill -9 httpd
  fence-address:
    topic: fencing
    bases: [web, pair, nfs, drbd]
    breaks: [fencing]
    change: a# pcs stonith update fence-{{a}} ip=192.168.112.1
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-agent-missing:
    topic: fencing
    bases: [pair, san, nfs]
    breaks: [fencing]
    change: b# dnf -y remove fence-agents-virsh
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-device-banned:
    topic: fencing
    bases: [pair, nfs, drbd]
    breaks: [fencing]
    change: a# pcs constraint location add fence-placement fence-{{a}} {{b}} -INFINITY
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-device-disabled:
    topic: fencing
    bases: [web, pair, san, gfs2]
    breaks: [fencing]
    change: a# pcs stonith disable fence-{{a}}
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-fake-success:
    topic: fencing
    bases: [web, pair, drbd]
    breaks: [fencing]
    change: a# pcs stonith update fence-{{a}} pcmk_reboot_action=monitor
    latent: true
  fence-host-map:
    topic: fencing
    bases: [web, pair, san, nfs, gfs2, drbd]
    breaks: [fencing]
    change: a# pcs stonith update fence-{{a}} pcmk_host_map={{a}}.example.com:{{a}}
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-level:
    topic: fencing
    bases: [web, pair, san]
    breaks: [fencing]
    change: a# pcs stonith level add 1 {{a}} fence-{{b}}
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-loop:
    topic: fencing
    bases: [pair, nfs]
    breaks: [quorum, fencing]
    needs: [boot, stop]
    change: a# pcs cluster stop --all; pcs quorum update wait_for_all=0; pcs cluster start --all --wait=120
    latent: true
  fence-network-down:
    topic: fencing
    bases: [pair, san, drbd]
    breaks: [fencing]
    change: b# nmcli connection modify eth0 connection.autoconnect no; nmcli connection down eth0
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-password:
    topic: fencing
    bases: [web, pair, san, nfs, gfs2, drbd]
    breaks: [fencing]
    change: |
      host# echo root:{{newPassword}} | chpasswd
      client# sed -i s/{{password}}/{{newPassword}}/ /root/passwords
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [quorum, boot, takeover, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  fence-race:
    topic: fencing
    bases: [pair, san, nfs, drbd]
    breaks: [fencing]
    change: a# pcs stonith update fence-{{a}} pcmk_delay_base=
    latent: true
  fence-timeout:
    topic: fencing
    bases: [web, pair, gfs2, nfs]
    breaks: [fencing]
    change: a# pcs stonith update fence-{{a}} delay=10 pcmk_reboot_timeout=2s
    latent: true
  fence-wrong-plug:
    topic: fencing
    bases: [web, gfs2]
    breaks: [fencing]
    change: a# pcs stonith update fence-{{b}} pcmk_host_map={{b}}:{{c}}
    latent: true
  fencing-disabled:
    topic: fencing
    bases: [web, pair, san, nfs, drbd]
    breaks: [fencing]
    change: a# pcs property set stonith-enabled=false
    latent: true
    incident:
      symptom: duplicate
      bases: [pair]
      needs: [quorum, takeover, stop]
      do: |
        fault# {kind: split, network: heartbeat, island: ["{{b}}"]}
        wait# 40
        fault# {kind: heal}
  forgotten-ban:
    topic: constraints
    bases: [web, pair, san, nfs, gfs2]
    breaks: [takeover]
    change: a# pcs resource ban {{group}} {{b}}
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  group-order:
    topic: lvm
    bases: [san, nfs]
    breaks: [storage]
    incident:
      symptom: down
      needs: [stop, takeover]
      do: a# pcs resource disable {{group}} --wait; pcs resource group add {{group}} {{lvm}} --after {{fs}}; pcs resource enable {{group}}
  heartbeat-interface-down:
    topic: membership
    bases: [web]
    breaks: [boot]
    change: c# nmcli connection modify eth1 connection.autoconnect no
    latent: true
    incident:
      symptom: degraded
      needs: [fencing, quorum, boot]
      do: 'fault# {kind: power, machine: "{{c}}", action: reset}'
  http-port-closed:
    topic: agents
    bases: [web, pair, san, gfs2, drbd]
    breaks: [takeover]
    change: b# firewall-cmd --permanent --remove-service=http; firewall-cmd --reload
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [fencing, quorum, boot, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: reset}'
  initiator-name:
    topic: iscsi
    bases: [san]
    breaks: [storage]
    change: b# echo InitiatorName=iqn.1994-05.com.redhat:5c1f0e7a92b4 > /etc/iscsi/initiatorname.iscsi
    latent: true
  lock-table:
    topic: gfs2
    bases: [gfs2]
    breaks: [storage]
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs resource disable {{fs}} --wait; tunegfs2 -o locktable=staging:{{lv}} {{device}}; pcs resource enable {{fs}}
  locking-order:
    topic: gfs2
    bases: [gfs2]
    breaks: [storage, stop, boot]
    change: a# pcs constraint delete locking-first
    latent: true
  lopsided-votes:
    topic: quorum
    bases: [web]
    breaks: [quorum]
    needs: [boot, stop]
    change: "a# pcs cluster stop --all; sed -i '/name: {{a}}$/a\\        quorum_votes: 3' /etc/corosync/corosync.conf; pcs cluster sync; pcs cluster start --all --wait=120"
    latent: true
  maintenance-mode:
    topic: constraints
    bases: [web, pair]
    breaks: [recovery]
    change: a# pcs property set maintenance-mode=true
    incident:
      symptom: down
      needs: [stop]
      do: a# ip address del {{address}}/24 dev eth2
  majority-stopped:
    topic: quorum
    bases: [web]
    incident:
      symptom: down
      needs: [quorum, stop]
      do: |
        c# pcs cluster stop
        b# pcs cluster stop --force
  manual-login:
    topic: iscsi
    bases: [san]
    breaks: [storage]
    change: b# iscsiadm -m node -o update -n node.startup -v manual
    latent: true
  missing-authkey:
    topic: membership
    bases: [web]
    breaks: [boot]
    change: c# rm /etc/corosync/authkey
    latent: true
    incident:
      symptom: degraded
      needs: [fencing, quorum, boot]
      do: 'fault# {kind: power, machine: "{{c}}", action: reset}'
  never-promoted:
    topic: drbd
    bases: [drbd]
    breaks: [takeover]
    change: a# pcs resource ban mirror-clone {{b}} --promoted
    incident:
      symptom: down
      needs: [stop, storage]
      do: a# pcs resource ban mirror-clone {{a}} --promoted
  nfs-port-closed:
    topic: nfs
    bases: [nfs]
    breaks: [takeover]
    change: b# firewall-cmd --permanent --remove-service=nfs; firewall-cmd --reload
    latent: true
    incident:
      symptom: down
      bases: [nfs]
      needs: [fencing, quorum, boot, storage]
      do: 'fault# {kind: power, machine: "{{a}}", action: reset}'
  nfs-utils-missing:
    topic: nfs
    bases: [nfs]
    breaks: [takeover]
    change: b# dnf -y remove nfs-utils
    latent: true
    incident:
      symptom: down
      bases: [nfs]
      needs: [stop, storage, fencing, quorum, boot]
      do: b# pcs node standby {{a}}
  no-capacity:
    topic: constraints
    bases: [pair, nfs, drbd]
    breaks: [takeover]
    change: a# pcs node utilization {{a}} memory=8; pcs node utilization {{b}} memory=2; pcs resource utilization {{server}} memory=4; pcs property set placement-strategy=utilization
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  no-monitor:
    topic: agents
    bases: [web, pair, san, drbd]
    breaks: [recovery]
    change: a# pcs resource op remove {{server}} monitor
    latent: true
    incident:
      symptom: down
      bases: [web, pair]
      needs: [stop]
      do: a# pkill -9 httpd
  not-enabled:
    topic: membership
    bases: [web, san, nfs, gfs2]
    breaks: [boot]
    change: c# pcs cluster disable
    latent: true
    incident:
      symptom: degraded
      bases: [web]
      needs: [fencing, quorum, boot]
      do: 'fault# {kind: power, machine: "{{c}}", action: reset}'
  old-config-version:
    topic: membership
    bases: [web]
    change: |
      nodes# sed -i 's/^totem {/totem {\n    config_version: 4/' /etc/corosync/corosync.conf
      a# corosync-cfgtool -R
    incident:
      symptom: degraded
      needs: [fencing, quorum, boot]
      do: |
        c# pcs cluster stop
        a# sed -i 's/config_version: 4/config_version: 5/' /etc/corosync/corosync.conf
        b# sed -i 's/config_version: 4/config_version: 5/' /etc/corosync/corosync.conf; corosync-cfgtool -R
        c# pcs cluster start || true
  on-fail-fence:
    topic: fencing
    bases: [web, pair, san]
    breaks: [recovery, stop]
    change: a# pcs resource update {{server}} op monitor interval=20s on-fail=fence
    latent: true
    incident:
      symptom: restart
      bases: [web, pair]
      needs: [fencing, quorum, boot, takeover]
      do: a# pkill -9 httpd
  opt-in-cluster:
    topic: constraints
    bases: [web, pair]
    breaks: [takeover, fencing]
    change: a# pcs constraint delete location-{{group}}-{{a}}-50 location-{{group}}-{{b}}-25
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs property set symmetric-cluster=false
  package-missing:
    topic: agents
    bases: [pair, gfs2, drbd]
    breaks: [takeover]
    change: b# dnf -y remove httpd
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  ping-attribute:
    topic: constraints
    bases: [web, pair]
    change: a# pcs resource create gateway ocf:pacemaker:ping host_list={{public}}.1 name=uplink op monitor interval=60s clone --wait
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs constraint location {{group}} rule constraint-id=needs-uplink score=-INFINITY not_defined pingd or pingd lt 1
  portal-firewall:
    topic: iscsi
    bases: [san]
    breaks: [storage]
    change: store# firewall-cmd --permanent --remove-service=iscsi-target
    latent: true
  portal-group-disabled:
    topic: iscsi
    bases: [san]
    breaks: [storage]
    incident:
      symptom: down
      needs: [quorum, boot, takeover]
      do: |
        store# targetcli iscsi/{{iqn}}:{{store}}/tpg1 disable; targetcli saveconfig
        fault# {kind: power, machine: "{{a}}", action: reset}
        fault# {kind: power, machine: "{{b}}", action: reset}
  quorum-ignored:
    topic: quorum
    bases: [web]
    breaks: [quorum]
    change: a# pcs property set no-quorum-policy=ignore
    latent: true
  red-health:
    topic: constraints
    bases: [web, pair]
    change: a# pcs property set node-health-strategy=migrate-on-red
    incident:
      symptom: down
      needs: [stop, quorum]
      do: nodes# attrd_updater -n '#health-disk' -U red
  requires-nothing:
    topic: fencing
    bases: [pair]
    breaks: [fencing]
    change: a# pcs resource defaults update requires=nothing; pcs stonith update fence-{{b}} pcmk_delay_base=5s
    latent: true
  shutdown-lock:
    topic: constraints
    bases: [web, pair]
    change: a# pcs property set shutdown-lock=true
    incident:
      symptom: down
      needs: [stop, quorum, takeover]
      do: a# pcs cluster stop --force
  single-path:
    topic: iscsi
    bases: [san]
    breaks: [storage]
    change: b# iscsiadm -m node -p {{portal2}} --logout; iscsiadm -m node -p {{portal2}} -o delete
    latent: true
  stale-authkey:
    topic: membership
    bases: [web]
    incident:
      symptom: degraded
      needs: [fencing, quorum, boot]
      do: |
        c# pcs cluster stop
        c# corosync-keygen; pcs cluster start
  status-page-missing:
    topic: agents
    bases: [web, san]
    breaks: [takeover]
    change: b# mv /etc/httpd/conf.d/status.conf /etc/httpd/conf.d/status.conf.off
    latent: true
    incident:
      symptom: down
      bases: [san]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  stop-timeout:
    topic: fencing
    bases: [pair]
    breaks: [stop, recovery]
    change: |
      nodes# mkdir -p /etc/systemd/system/httpd.service.d; printf '[Service]\nExecStop=/usr/bin/sleep 20\n' > /etc/systemd/system/httpd.service.d/drain.conf; systemctl daemon-reload
      a# pcs resource update {{server}} op stop timeout=10s
    latent: true
    incident:
      symptom: restart
      needs: [fencing, quorum, boot, takeover]
      do: |
        b# pcs node standby {{a}}
        wait# 120
        b# pcs node unstandby {{a}}
  system-id-source:
    topic: lvm
    bases: [san, nfs]
    breaks: [takeover]
    change: b# sed -i 's/system_id_source = "uname"/system_id_source = "none"/' /etc/lvm/lvm.conf
    latent: true
    incident:
      symptom: down
      bases: [nfs]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  target-not-enabled:
    topic: iscsi
    bases: [san]
    breaks: [storage]
    change: store# systemctl disable target
    latent: true
    incident:
      symptom: down
      needs: [quorum, boot, takeover]
      do: |
        fault# {kind: power, machine: "{{store}}", action: reset}
        fault# {kind: power, machine: "{{a}}", action: reset}
        fault# {kind: power, machine: "{{b}}", action: reset}
  too-few-journals:
    topic: gfs2
    bases: [gfs2]
    breaks: [storage]
    incident:
      symptom: degraded
      needs: [stop, takeover]
      do: |
        a# cp {{directory}}/records.txt /tmp; pcs resource disable {{fs}} --wait; mkfs.gfs2 -O -j2 -p lock_dlm -t {{cluster}}:{{lv}} {{device}}
        a# mount {{device}} /mnt; mv /tmp/records.txt /mnt; umount /mnt; pcs resource enable {{fs}}
  two-node-missing:
    topic: quorum
    bases: [pair, nfs]
    breaks: [quorum]
    needs: [boot, stop]
    change: a# pcs cluster stop --all; sed -i /two_node/d /etc/corosync/corosync.conf; pcs cluster sync; pcs cluster start --all --wait=120
    latent: true
  unit-masked:
    topic: agents
    bases: [pair, drbd]
    breaks: [takeover]
    change: b# systemctl mask httpd
    latent: true
    incident:
      symptom: down
      bases: [pair]
      needs: [stop, storage]
      do: b# pcs node standby {{a}}
  volume-renamed:
    topic: lvm
    bases: [san, nfs]
    breaks: [storage]
    incident:
      symptom: down
      needs: [stop, takeover]
      do: a# pcs resource disable {{fs}} --wait; lvrename {{vg}} {{lv}} {{lv}}_v2; pcs resource enable {{fs}}
  waiting-for-all:
    topic: quorum
    bases: [pair, drbd]
    breaks: [boot]
    change: b# pcs cluster disable
    incident:
      symptom: down
      needs: [quorum, storage]
      do: |
        fault# {kind: power, machine: "{{a}}", action: reset}
        fault# {kind: power, machine: "{{b}}", action: reset}
  wrong-fstype:
    topic: lvm
    bases: [nfs, drbd]
    breaks: [storage]
    incident:
      symptom: down
      needs: [stop, takeover]
      do: a# pcs resource update {{fs}} fstype=ext4
  wrong-interface:
    topic: agents
    bases: [web, pair]
    incident:
      symptom: down
      needs: [stop]
      do: a# pcs resource update {{vip}} nic=eth7
