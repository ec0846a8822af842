distribution: debian
prepared: cluster
pdus: [{address: 10.99.0.21, hostname: pdu.example.com, community: rack, outlets: {3: deb1}}]
vcenter: {address: 10.99.0.30, username: fence@vsphere.local, password: secret}
machines:
  - {name: deb1, address: 10.30.0.11}
  - {name: deb2, address: 10.30.0.12}
