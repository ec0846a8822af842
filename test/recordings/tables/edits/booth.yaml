about: "`booth.conf` on an arbitrator."
nodes: [node1]
files:
  /root/log: |
    journalctl -o cat -n 120 -t edit "$@" | tac | sed '/^EDIT/,$d' | tac
  /root/good: |
    authfile = /etc/booth/booth.key
    site = 192.168.90.221
    site = 192.168.90.222
    arbitrator = 192.168.90.110
    ticket = "web"
      expire = 120
setup: |
  node1$ systemctl stop pcsd pcsd-ruby
before: |
  node1$ cp /root/good /etc/booth/booth.conf; echo 0123456789abcdef > /etc/booth/booth.key; chmod 600 /etc/booth/booth.key; logger -t edit EDIT
reset: |
  node1$ systemctl stop booth@booth; systemctl reset-failed
looks:
  start: {on: node1, run: systemctl start booth@booth; sleep 1; systemctl is-active -q booth@booth, read: {status: {status: true}}}
  tickets:
    on: node1
    run: booth list
    limit: 10
    read:
      status: {status: true}
      tickets: {match: '^ticket: ([^,]*)'}
      errors: {match: '(?:ERROR|WARN): (.*)'}
rows:
  unchanged:
    steps: |
      node1$ true
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/booth/booth.conf
  no-spaces:
    steps: |
      node1$ sed -i 's/ = /=/' /etc/booth/booth.conf
  no-equals:
    steps: |
      node1$ sed -i 's/ticket =/ticket/' /etc/booth/booth.conf
  colon:
    steps: |
      node1$ sed -i 's/ticket =/ticket:/' /etc/booth/booth.conf
  semicolon:
    steps: |
      node1$ sed -i 's/120/120;/' /etc/booth/booth.conf
  open-quote:
    steps: |
      node1$ sed -i 's/web"/web/' /etc/booth/booth.conf
  keyword-misspelt:
    steps: |
      node1$ sed -i 's/arbitrator/arbiter/' /etc/booth/booth.conf
  option-misspelt:
    steps: |
      node1$ sed -i 's/expire/expires/' /etc/booth/booth.conf
  option-before-ticket:
    steps: |
      node1$ sed -i '1a expire = 60' /etc/booth/booth.conf
  ticket-twice:
    steps: |
      node1$ echo 'ticket = "web"' >> /etc/booth/booth.conf
  ticket-with-space:
    steps: |
      node1$ sed -i 's/web/web shop/' /etc/booth/booth.conf
  ticket-missing:
    steps: |
      node1$ sed -i '5,6d' /etc/booth/booth.conf
  expiry-too-short:
    steps: |
      node1$ sed -i 's/120/10/' /etc/booth/booth.conf
  expiry-word:
    steps: |
      node1$ sed -i 's/120/never/' /etc/booth/booth.conf
  own-address-missing:
    steps: |
      node1$ sed -i 's/110/150/' /etc/booth/booth.conf
  one-site:
    steps: |
      node1$ sed -i '3d' /etc/booth/booth.conf
  sites-on-one-line:
    steps: |
      node1$ sed -i '3d; 2s/$/ 192.168.90.222/' /etc/booth/booth.conf
  address-invalid:
    steps: |
      node1$ sed -i 's/222/322/' /etc/booth/booth.conf
  transport-tcp:
    steps: |
      node1$ sed -i '1a transport = TCP' /etc/booth/booth.conf
  key-missing:
    steps: |
      node1$ rm /etc/booth/booth.key
  key-readable:
    steps: |
      node1$ chmod 644 /etc/booth/booth.key
  key-too-short:
    steps: |
      node1$ echo abc > /etc/booth/booth.key
