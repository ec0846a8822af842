about: A resource of DRBD 9, as `drbdadm` reads it. Without a module, `drbdadm` assumes that version.
nodes: [node1]
world: bare
files:
  /root/good: |
    resource r0 {
      device /dev/drbd0;
      disk /dev/vdb;
      meta-disk internal;
      net {
        protocol C;
      }
      on node1.example.com {
        address 192.168.90.110:7789;
      }
      on node2.example.com {
        address 192.168.90.120:7789;
      }
    }
setup: |
  real: node1$ systemctl stop pcsd pcsd-ruby; ln -s /bin/true /usr/local/sbin/modinfo
  simulated: node1$ hostnamectl set-hostname node1.example.com; dnf -qy install elrepo-release; dnf -qy install drbd9x-utils kmod-drbd9x
  node1$ echo 'global { usage-count no; }' > /etc/drbd.d/global_common.conf
before: |
  node1$ rm -f /etc/drbd.d/*.res /etc/drbd.d/r0.conf; cp /root/good /etc/drbd.d/r0.res
looks:
  read: {on: node1, run: drbdadm sh-dev r0}
rows:
  semicolon-missing:
    steps: |
      node1$ sed -i 's/internal;/internal/' /etc/drbd.d/r0.res
  semicolon-missing-after-disk:
    steps: |
      node1$ sed -i 's/vdb;/vdb/' /etc/drbd.d/r0.res
  semicolon-missing-after-address:
    steps: |
      node1$ sed -i 's/110:7789;/110:7789/' /etc/drbd.d/r0.res
  semicolon-twice:
    steps: |
      node1$ sed -i 's/internal;/internal;;/' /etc/drbd.d/r0.res
  semicolon-after-brace:
    steps: |
      node1$ sed -i '7s/}/};/' /etc/drbd.d/r0.res
  last-brace-missing:
    steps: |
      node1$ sed -i '$d' /etc/drbd.d/r0.res
  inner-brace-missing:
    steps: |
      node1$ sed -i '7d' /etc/drbd.d/r0.res
  brace-extra:
    steps: |
      node1$ echo '}' >> /etc/drbd.d/r0.res
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/drbd.d/r0.res
  equals:
    steps: |
      node1$ sed -i 's/protocol C/protocol = C/' /etc/drbd.d/r0.res
  comment-slashes:
    steps: |
      node1$ sed -i '1a // the shop' /etc/drbd.d/r0.res
  resource-misspelt:
    steps: |
      node1$ sed -i 's/^resource/resouce/' /etc/drbd.d/r0.res
  resource-without-name:
    steps: |
      node1$ sed -i 's/ r0//' /etc/drbd.d/r0.res
  keyword-misspelt:
    steps: |
      node1$ sed -i 's/meta-disk/metadisk/' /etc/drbd.d/r0.res
  address-misspelt:
    steps: |
      node1$ sed -i '9s/address/adress/' /etc/drbd.d/r0.res
  option-misspelt:
    steps: |
      node1$ sed -i '6a allow-two-primary yes;' /etc/drbd.d/r0.res
  option-outside-section:
    steps: |
      node1$ sed -i '1a allow-two-primaries yes;' /etc/drbd.d/r0.res
  option-twice:
    steps: |
      node1$ sed -i '6a protocol A;' /etc/drbd.d/r0.res
  section-twice:
    steps: |
      node1$ sed -i '1a net { max-buffers 8000; }' /etc/drbd.d/r0.res
  protocol-lower-case:
    steps: |
      node1$ sed -i 's/protocol C/protocol c/' /etc/drbd.d/r0.res
  protocol-unknown:
    steps: |
      node1$ sed -i 's/protocol C/protocol D/' /etc/drbd.d/r0.res
  policy-unknown:
    steps: |
      node1$ sed -i '6a after-sb-0pri discard-younger;' /etc/drbd.d/r0.res
  boolean-true:
    steps: |
      node1$ sed -i '6a allow-two-primaries true;' /etc/drbd.d/r0.res
  number-out-of-range:
    steps: |
      node1$ sed -i '6a ping-int 500;' /etc/drbd.d/r0.res
  number-with-unit:
    steps: |
      node1$ sed -i '6a ping-int 10s;' /etc/drbd.d/r0.res
  fencing-in-net:
    steps: |
      node1$ sed -i '6a fencing resource-only;' /etc/drbd.d/r0.res
  fencing-in-disk:
    steps: |
      node1$ sed -i '1a disk { fencing resource-only; }' /etc/drbd.d/r0.res
  handler-misspelt:
    steps: |
      node1$ sed -i '1a handlers { fence_peer /bin/true; }' /etc/drbd.d/r0.res
  handler-open-quote:
    steps: |
      node1$ sed -i '1a handlers { fence-peer "/bin/true; }' /etc/drbd.d/r0.res
  handler-unquoted-argument:
    steps: |
      node1$ sed -i '1a handlers { split-brain /usr/lib/drbd/notify-split-brain.sh root; }' /etc/drbd.d/r0.res
  device-missing:
    steps: |
      node1$ sed -i '/device/d' /etc/drbd.d/r0.res
  device-not-drbd:
    steps: |
      node1$ sed -i 's/drbd0/vdc/' /etc/drbd.d/r0.res
  device-without-minor:
    steps: |
      node1$ sed -i 's/drbd0/drbd/' /etc/drbd.d/r0.res
  disk-missing:
    steps: |
      node1$ sed -i '/^  disk/d' /etc/drbd.d/r0.res
  disk-twice:
    steps: |
      node1$ sed -i '3a disk /dev/vdc;' /etc/drbd.d/r0.res
  meta-disk-missing:
    steps: |
      node1$ sed -i '/meta-disk/d' /etc/drbd.d/r0.res
  address-missing:
    steps: |
      node1$ sed -i '12d' /etc/drbd.d/r0.res
  address-without-port:
    steps: |
      node1$ sed -i 's/110:7789/110/' /etc/drbd.d/r0.res
  address-is-name:
    steps: |
      node1$ sed -i 's/192.168.90.110/node1/' /etc/drbd.d/r0.res
  address-with-prefix:
    steps: |
      node1$ sed -i 's/110:7789/110\/24:7789/' /etc/drbd.d/r0.res
  address-same-for-both:
    steps: |
      node1$ sed -i 's/120:/110:/' /etc/drbd.d/r0.res
  port-too-high:
    steps: |
      node1$ sed -i 's/7789/77890/' /etc/drbd.d/r0.res
  host-short-name:
    steps: |
      node1$ sed -i 's/.example.com//' /etc/drbd.d/r0.res
  host-unknown:
    steps: |
      node1$ sed -i 's/node1/nodea/' /etc/drbd.d/r0.res
  host-twice:
    steps: |
      node1$ sed -i 's/node2/node1/' /etc/drbd.d/r0.res
  peer-missing:
    steps: |
      node1$ sed -i '11,13d' /etc/drbd.d/r0.res
  file-copied:
    steps: |
      node1$ cp /etc/drbd.d/r0.res /etc/drbd.d/old.res
  file-copied-and-renamed:
    steps: |
      node1$ sed s/r0/r1/ /etc/drbd.d/r0.res > /etc/drbd.d/r1.res
  wrong-suffix:
    steps: |
      node1$ mv /etc/drbd.d/r0.res /etc/drbd.d/r0.conf
  node-id-twice:
    steps: |
      node1$ sed -i '/^  on/a node-id 0;' /etc/drbd.d/r0.res
  node-id-for-one:
    steps: |
      node1$ sed -i '8a node-id 0;' /etc/drbd.d/r0.res
  third-host-without-mesh:
    steps: |
      node1$ sed -i '13a on node3.example.com { address 192.168.90.130:7789; }' /etc/drbd.d/r0.res
  mesh-with-unknown-host:
    steps: |
      node1$ sed -i '8s/$/ node-id 0;/; 11s/$/ node-id 1;/; 13a connection-mesh { hosts node1.example.com node2; }' /etc/drbd.d/r0.res
  quorum-in-net:
    steps: |
      node1$ sed -i '6a quorum majority;' /etc/drbd.d/r0.res
