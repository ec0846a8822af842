- says: and fencing must keep working
  append: node1# pcs property set stonith-enabled=false
  fails: safe

- says: Install tomcat on the three nodes
  replace:
    node{1..3}: node{1..2}
  fails: power

- says: copy the application
  append: node3# rm -rf /var/lib/tomcat/webapps/ROOT*
  fails: power

- says: under the same name
  replace:
    webapps/: webapps/blog.war
  fails: application

- says: the virtual IP 192.168.90.220
  replace:
    '90.220': '90.221'
  fails: service

- says: always on the same node
  from: wrong/ungrouped.sh
  fails: service
