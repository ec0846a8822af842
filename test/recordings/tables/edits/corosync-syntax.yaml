about: Slips of the keyboard in corosync.conf, and sections that are missing, misspelt, doubled or misplaced.
nodes: [node1]
files:
  /root/corosync.conf: |
    totem {
        version: 2
        cluster_name: demo
        transport: knet
        crypto_cipher: aes256
        crypto_hash: sha256
    }

    nodelist {
        node {
            ring0_addr: node1.example.com
            name: node1.example.com
            nodeid: 1
        }

        node {
            ring0_addr: node2.example.com
            name: node2.example.com
            nodeid: 2
        }
    }

    quorum {
        provider: corosync_votequorum
        two_node: 1
    }

    logging {
        to_logfile: yes
        logfile: /var/log/corosync/corosync.log
        to_syslog: yes
        timestamp: on
    }
setup: |
  node1$ systemctl stop pcsd; cp /etc/hosts /root/hosts
before: |
  node1$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
after: |
  node1$ systemctl start corosync
reset: |
  node1$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  unit:
    on: node1
    wait: 0.3
    run: systemctl show corosync -p ActiveState -p ExecMainStatus | sort
  quorum:
    on: node1
    limit: 5
    run: corosync-quorumtool -s
    read:
      status: {status: true}
      lines: {match: '^(?!Date|Ring ID)(.*\S)'}
  links:
    on: node1
    limit: 5
    run: corosync-cfgtool -s
  warnings:
    on: node1
    run: journalctl -q -t corosync -p warning -o cat | grep -vE 'WD  |no active links' | sort -u | head -20
    read:
      # A container may neither lock its memory nor run in real time.
      lines: {match: '^(?!.*(?:SCHED_RR|RLIMIT_MEMLOCK))(.+?)(?::\d+ \(size \d+\)!)?$'}
      sizes: {match: 'size (\d+)'}
  log:
    on: node1
    run: journalctl -q -t corosync -o cat | grep -vE 'Service engine (un)?loaded|QB  |WD  |built-in|pmtud|best link|Resetting MTU|no active links|Sync |Completed service' | uniq | head -40
    read:
      started: {has: 'starting up'}
      transport: {match: 'Initializing transport.*'}
      links: {match: 'Configured link number.*'}
      fixed: {match: 'Modified entry.*'}
  cmap:
    on: node1
    limit: 5
    run: corosync-cmapctl | grep -vE '^(internal_|resources|runtime|config|logging)'; corosync-cmapctl runtime.config.totem.token runtime.config.totem.consensus
rows:
  unchanged:
    steps: |
      node1$ true
  file-missing:
    steps: |
      node1$ rm /etc/corosync/corosync.conf
  file-empty:
    steps: |
      node1$ : > /etc/corosync/corosync.conf
  last-brace-missing:
    steps: |
      node1$ sed -i '$d' /etc/corosync/corosync.conf
  totem-brace-missing:
    steps: |
      node1$ sed -i '7d' /etc/corosync/corosync.conf
  node-brace-missing:
    steps: |
      node1$ sed -i '14d' /etc/corosync/corosync.conf
  nodelist-brace-missing:
    steps: |
      node1$ sed -i '21d' /etc/corosync/corosync.conf
  quorum-brace-missing:
    steps: |
      node1$ sed -i '26d' /etc/corosync/corosync.conf
  extra-closing-brace:
    steps: |
      node1$ printf '}\n' >> /etc/corosync/corosync.conf
  node-brace-doubled:
    steps: |
      node1$ sed -i '14p' /etc/corosync/corosync.conf
  opening-brace-missing:
    steps: |
      node1$ sed -i 's/^quorum {/quorum/' /etc/corosync/corosync.conf
  brace-on-next-line:
    steps: |
      node1$ sed -i 's/^totem {/totem\n{/' /etc/corosync/corosync.conf
  brace-without-space:
    steps: |
      node1$ sed -i 's/ {/{/' /etc/corosync/corosync.conf
  brace-after-value:
    steps: |
      node1$ sed -i -e '25s/$/ }/' -e '26d' /etc/corosync/corosync.conf
  section-on-one-line:
    steps: |
      node1$ sed -i '/^quorum {/,/^}/d' /etc/corosync/corosync.conf; printf 'quorum { provider: corosync_votequorum }\n' >> /etc/corosync/corosync.conf
  section-with-colon:
    steps: |
      node1$ sed -i 's/^quorum {/quorum: {/' /etc/corosync/corosync.conf
  brace-with-semicolon:
    steps: |
      node1$ sed -i '7s/}/};/' /etc/corosync/corosync.conf
  comment-after-opening-brace:
    steps: |
      node1$ sed -i 's/^quorum {/quorum { # votes/' /etc/corosync/corosync.conf
  comment-after-closing-brace:
    steps: |
      node1$ sed -i '7s/}/} # totem/' /etc/corosync/corosync.conf
  comment-after-number:
    steps: |
      node1$ sed -i 's/two_node: 1/& # a pair/' /etc/corosync/corosync.conf
  comment-after-name:
    steps: |
      node1$ sed -i 's/: demo/& # ours/' /etc/corosync/corosync.conf
  comment-after-address:
    steps: |
      node1$ sed -i 's/ring0_addr: node2.*/& # peer/' /etc/corosync/corosync.conf
  comment-after-provider:
    steps: |
      node1$ sed -i 's/votequorum/& # votes/' /etc/corosync/corosync.conf
  comment-indented:
    steps: |
      node1$ sed -i '/^totem {/a   # token: 1 {' /etc/corosync/corosync.conf
  comment-with-slashes:
    steps: |
      node1$ sed -i '/^totem {/a // the cluster' /etc/corosync/corosync.conf
  comment-with-slashes-and-colon:
    steps: |
      node1$ sed -i '/^totem {/a // token: 5000' /etc/corosync/corosync.conf
  comment-with-semicolon:
    steps: |
      node1$ sed -i '/^totem {/a ;token: 5000' /etc/corosync/corosync.conf
  colon-missing:
    steps: |
      node1$ sed -i 's/version: 2/version 2/' /etc/corosync/corosync.conf
  equals-for-colon:
    steps: |
      node1$ sed -i 's/two_node: 1/two_node = 1/' /etc/corosync/corosync.conf
  colon-doubled:
    steps: |
      node1$ sed -i 's/two_node:/&:/' /etc/corosync/corosync.conf
  space-before-colon:
    steps: |
      node1$ sed -i 's/: / : /' /etc/corosync/corosync.conf
  no-space-after-colon:
    steps: |
      node1$ sed -i 's/: /:/' /etc/corosync/corosync.conf
  key-missing:
    steps: |
      node1$ sed -i '/^totem {/a : 5000' /etc/corosync/corosync.conf
  key-with-space:
    steps: |
      node1$ sed -i 's/cluster_name/cluster name/' /etc/corosync/corosync.conf
  key-with-hyphen:
    steps: |
      node1$ sed -i 's/two_node/two-node/' /etc/corosync/corosync.conf
  key-in-capitals:
    steps: |
      node1$ sed -i 's/version/Version/' /etc/corosync/corosync.conf
  key-with-dots:
    steps: |
      node1$ printf 'totem.token: 5000\n' >> /etc/corosync/corosync.conf
  number-empty:
    steps: |
      node1$ sed -i 's|two_node: .*|two_node: |' /etc/corosync/corosync.conf
  name-empty:
    steps: |
      node1$ sed -i 's|cluster_name: .*|cluster_name: |' /etc/corosync/corosync.conf
  semicolon-after-number:
    steps: |
      node1$ sed -i 's/version: 2/&;/' /etc/corosync/corosync.conf
  semicolon-after-transport:
    steps: |
      node1$ sed -i 's/knet/&;/' /etc/corosync/corosync.conf
  comma-after-id:
    steps: |
      node1$ sed -i 's/nodeid: 2/&,/' /etc/corosync/corosync.conf
  number-quoted:
    steps: |
      node1$ sed -i 's|version: .*|version: "2"|' /etc/corosync/corosync.conf
  name-quoted:
    steps: |
      node1$ sed -i 's|cluster_name: .*|cluster_name: "demo"|' /etc/corosync/corosync.conf
  address-quoted:
    steps: |
      node1$ sed -i 's/ring0_addr: \(.*\)/ring0_addr: "\1"/' /etc/corosync/corosync.conf
  provider-quoted:
    steps: |
      node1$ sed -i 's|provider: .*|provider: "corosync_votequorum"|' /etc/corosync/corosync.conf
  tabs:
    steps: |
      node1$ sed -i -e 's/    /\t/g' -e 's/: /:\t/' /etc/corosync/corosync.conf
  trailing-spaces:
    steps: |
      node1$ sed -i 's/$/  /' /etc/corosync/corosync.conf
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/corosync/corosync.conf
  no-final-newline:
    steps: |
      node1$ head -c -1 /root/corosync.conf > /etc/corosync/corosync.conf
  byte-order-mark:
    steps: |
      node1$ printf '\xef\xbb\xbf' | cat - /root/corosync.conf > /etc/corosync/corosync.conf
  no-break-space:
    steps: |
      node1$ printf 'totem {\n\xc2\xa0token: 5000\n}\n' >> /etc/corosync/corosync.conf
  long-comment:
    steps: |
      node1$ echo "# $(seq -s " " 200)" >> /etc/corosync/corosync.conf
  stray-editor-command:
    steps: |
      node1$ printf ':wq\n' >> /etc/corosync/corosync.conf
  stray-letter:
    steps: |
      node1$ sed -i '1s/^/i/' /etc/corosync/corosync.conf
  stray-eof:
    steps: |
      node1$ printf 'EOF\n' >> /etc/corosync/corosync.conf
  key-outside-section:
    steps: |
      node1$ printf 'token: 5000\n' >> /etc/corosync/corosync.conf
  file-doubled:
    steps: |
      node1$ cat /root/corosync.conf >> /etc/corosync/corosync.conf
  totem-missing:
    steps: |
      node1$ sed -i '/^totem {/,/^}/d' /etc/corosync/corosync.conf
  nodelist-missing:
    steps: |
      node1$ sed -i '/^nodelist {/,/^}/d' /etc/corosync/corosync.conf
  quorum-missing:
    steps: |
      node1$ sed -i '/^quorum {/,/^}/d' /etc/corosync/corosync.conf
  logging-missing:
    steps: |
      node1$ sed -i '/^logging {/,/^}/d' /etc/corosync/corosync.conf
  nodelist-misspelt:
    steps: |
      node1$ sed -i 's/^nodelist/nodeslist/' /etc/corosync/corosync.conf
  quorum-misspelt:
    steps: |
      node1$ sed -i 's/^quorum/qourum/' /etc/corosync/corosync.conf
  peer-section-misspelt:
    steps: |
      node1$ sed -i '16s/node/nodes/' /etc/corosync/corosync.conf
  own-section-misspelt:
    steps: |
      node1$ sed -i '10s/node/node1/' /etc/corosync/corosync.conf
  totem-doubled:
    steps: |
      node1$ printf 'totem {\ntoken: 5000\n}\n' >> /etc/corosync/corosync.conf
  quorum-doubled:
    steps: |
      node1$ printf 'quorum {\nprovider: corosync_votequorum\ntwo_node: 0\n}\n' >> /etc/corosync/corosync.conf
  nodelist-doubled:
    steps: |
      node1$ printf 'nodelist {\nnode {\nring0_addr: node3.example.com\nname: node3.example.com\nnodeid: 3\n}\n}\n' >> /etc/corosync/corosync.conf
  quorum-inside-nodelist:
    steps: |
      node1$ sed -i -e '21d' -e '26p' /etc/corosync/corosync.conf
  nodelist-inside-totem:
    steps: |
      node1$ sed -i -e '7d' -e '21p' /etc/corosync/corosync.conf
  node-inside-node:
    steps: |
      node1$ sed -i -e '14d' -e '20p' /etc/corosync/corosync.conf
  node-outside-nodelist:
    steps: |
      node1$ sed -i -e '14p' -e '21d' /etc/corosync/corosync.conf
  node-empty:
    steps: |
      node1$ sed -i '/^nodelist {/a node {\n}' /etc/corosync/corosync.conf
    differs:
      log/node1/started: "not simulated: these lines only precede the crash"
      log/node1/transport: "not simulated: these lines only precede the crash"
      log/node1/links: "not simulated: these lines only precede the crash"
  nodelist-empty:
    steps: |
      node1$ sed -i '10,20d' /etc/corosync/corosync.conf
  interface-outside-totem:
    steps: |
      node1$ printf 'interface {\nlinknumber: 0\nmcastport: 5415\n}\n' >> /etc/corosync/corosync.conf
  old-service-section:
    steps: |
      node1$ printf 'service {\nname: pacemaker\nver: 1\n}\n' >> /etc/corosync/corosync.conf
  old-amf-section:
    steps: |
      node1$ printf 'amf {\nmode: disabled\n}\n' >> /etc/corosync/corosync.conf
  old-compatibility-key:
    steps: |
      node1$ sed -i '1i compatibility: whitetank' /etc/corosync/corosync.conf
  token-in-quorum:
    steps: |
      node1$ sed -i '/^quorum {/a token: 5000' /etc/corosync/corosync.conf
  two-node-in-totem:
    steps: |
      node1$ sed -i -e '/two_node/d' -e '/^totem {/a two_node: 1' /etc/corosync/corosync.conf
  key-doubled:
    steps: |
      node1$ sed -i '/^totem {/a token: 5000\ntoken: 7000' /etc/corosync/corosync.conf
