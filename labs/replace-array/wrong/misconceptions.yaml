- common: disk-not-in-devices-file
  explains: [move]
  attempts:
    - without: node2# lvmdevices --adddev
