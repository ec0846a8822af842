# The two machines were network namespaces of one container, without a gateway or name server.
start:
  - on: node1
    run: nmcli con modify lab ipv4.gateway '' ipv4.dns ''; nmcli con up lab
  - on: node2
    run: hostname node1
