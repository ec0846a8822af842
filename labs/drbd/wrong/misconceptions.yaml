- common: drbd-any-role
  explains: [site]
  attempts:
    - from: wrong/any-role.sh

- common: drbd-after-start
  explains: [site]
  attempts:
    - from: wrong/after-start.sh

- common: fstab
  explains: [release]
  attempts:
    - from: wrong/fstab.sh

- common: fencing-off
  explains: [fencing, power]
  attempts:
    - from: wrong/unfenced.sh

- common: service-enabled
  when: size(resources('drbd')) > 0 && ['node1', 'node2'].exists(n, machines[n].units.drbd.enabled)
  explains: [release]
  attempts:
    - append: node2# systemctl enable drbd
