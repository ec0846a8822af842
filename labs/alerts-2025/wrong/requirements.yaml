- says: report its events
  append: node1# cibadmin --modify --xml-text '<alert id="alert_file"><select><select_nodes/></select></alert>'
  fails: file

- says: on the three nodes
  append: node3# rm -f /var/lib/pacemaker/alert_smtp.sh
  fails: mail

- says: with the recipient root@localhost
  replace:
    root@localhost: admin@localhost
  fails: mail

- says: Agents run as hacluster
  append: node2# chmod 700 /var/lib/pacemaker/alert_file.sh
  fails: file

- says: Install the file agent
  replace:
    alert_file.sh.sample: alert_smtp.sh.sample
  fails: reported

- says: have all three nodes write
  without: node3# chown
  fails: file
