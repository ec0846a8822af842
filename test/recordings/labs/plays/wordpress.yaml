kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [exam database, power-off node2]
references: {runs(wp_web): node2}
show:
  - test $(hostname -s) = node4 && curl -sm 60 192.168.90.250 | grep -oE 'Still here|Hello world!|Error establishing a database connection' | sort -u
  - grep -so 'monitor.* for .wp_db' /var/log/pcs-alert.log | sed 's/.*/alert for wp_db/' | sort -u
  - test $(hostname -s) != node4 && sg_persist -n -i -k /dev/sdb | grep -E '^ +0x' | sort -u | sed 's/0x.*/key/'
standIns:
  - name: WordPress
    note: >-
      Debian's WordPress stands in for the download. The lab's `curl` commands are shortcuts that only the simulator takes, as it says,
      so the password is given twice, and the post goes through the REST API.
    replace:
      curl -sL https://wordpress.org/latest.tar.gz \| tar xz: tar -chC /usr/share wordpress | tar x
      admin_password=centos: $&&admin_password2=centos
      curl -sb jar -d 'post_title=(\S+)' (\S+)/wp-admin/post-new.php: >-
        curl -sfb jar -H "X-WP-Nonce: $$(curl -sb jar $2/wp-admin/admin-ajax.php?action=rest-nonce)" -d 'status=publish&title=$1' $2/?rest_route=/wp/v2/posts
wrong:
  local-database:
    show:
      - test $(hostname -s) = node4 && curl -sm 60 192.168.90.250 | grep -oE 'Hello world!|Error establishing a database connection' | sort -u
      - ls -d /wp/mysql/wordpress /var/lib/mysql/wordpress 2> /dev/null
    fails: servers
    says: is not /wp/mysql
    seen:
      solved: ['node1: /var/lib/mysql/wordpress', 'wp_db .*Started node2', 'node4: Error establishing a database connection']
    unseen:
      solved: [/wp/mysql/wordpress]
    differs:
      reason: Only the stand-in's `curl` has `-f`, so only the real one failed on WordPress's error page.
      lines:
        - >-
          solved: real failed: [22] node4$ curl -so /dev/null -d 'weblog_title=Blog&user_name=admin&admin_password=centos&admin_password2=centos&admin_email=admin@example.com' 'http://192.168.90.250/wp-admin/install.php?step=2'; curl -sc jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php; curl -sfb jar -H "X-WP-Nonce: $(curl -sb jar http://192.168.90.250/wp-admin/admin-ajax.php?action=rest-nonce)" -d 'status=publish&title=Still+here&content=Written+before+the+failover' http://192.168.90.250/?rest_route=/wp/v2/posts: </html>
