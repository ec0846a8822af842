# Ordinary exercises for one server. An attempt is the solution with one text replaced: [old, new].
apache on another port:
  text: Change `Listen 80` to `Listen 8008`, and publish a page.
  solution: |
    dnf -y install httpd
    sed -i 's/^Listen 80/Listen 8008/' /etc/httpd/conf/httpd.conf
    echo hello > /var/www/html/index.html
    systemctl enable --now httpd
  right:
    - [Listen 8008, 'Listen *:8008']
    - [Listen 8008, 'Listen 0.0.0.0:8008']
    - ["Listen 8008/' /etc/httpd/conf/httpd.conf", "/' /etc/httpd/conf/httpd.conf; echo Listen 8008 > /etc/httpd/conf.d/port.conf"]
  wrong:
    - [Listen 8008, Listen 80]
    - [Listen 8008, 'Listen 127.0.0.1:8008']
    - [enable --now, start]
    - [hello, bye]

a server block:
  text: Create `/etc/nginx/conf.d/menu.conf`, for port 8008.
  solution: |
    dnf -y install nginx
    systemctl enable --now nginx
    echo 'server { listen 8008; location / { return 200 "soup of the day"; } }' > /etc/nginx/conf.d/menu.conf
    systemctl reload nginx
  right:
    - [listen 8008, 'listen *:8008']
    - [listen 8008, listen 8008 default_server]
    - [menu.conf, soup.conf]
  wrong:
    - [reload, status]
    - [soup, fish]
    - ['8008', '8009']

a virtual host:
  text: Serve shop.example.com from /var/www/shop.
  solution: |
    dnf -y install httpd
    mkdir /var/www/shop
    echo Sale > /var/www/shop/index.html
    printf '<VirtualHost *:80>\nServerName shop.example.com\nDocumentRoot /var/www/shop\n</VirtualHost>\n' > /etc/httpd/conf.d/shop.conf
    systemctl enable --now httpd
  right:
    - [Root /var/www/shop, Root "/var/www/shop/"]
    - [shop.conf, 10-shop.conf]
  wrong:
    - [Root /var/www/shop, Root /var/www/html]
    - [Name shop, Name shoe]

a volume:
  text: Make a volume, and mount it.
  solution: |
    truncate -s 2G /srv/disk; losetup /dev/loop0 /srv/disk
    vgcreate vg /dev/loop0
    lvcreate -n scans -L 600M vg
    mkfs.xfs /dev/vg/scans
    mkdir /scans
    echo '/dev/vg/scans /scans xfs defaults 0 0' >> /etc/fstab
    mount -a
  right:
    - [-L 600M, -l 150]
    - [/dev/vg/scans /scans, /dev/mapper/vg-scans /scans]
  wrong:
    - [600M, 400M]
    - [xfs, ext4]

a shared folder:
  text: Give the editors a folder.
  solution: |
    groupadd -g 3000 editors
    useradd -u 2001 -s /sbin/nologin -G editors mina
    mkdir /srv/drafts; chgrp editors /srv/drafts; chmod 2770 /srv/drafts
  right:
    - [chmod 2770, 'chmod g+ws,o=']
    - [/sbin/nologin, /usr/sbin/nologin]
  wrong:
    - ['2770', '770']
    - [-G editors, '']
    - [-u 2001, '']
    - [-g 3000, '']
    - [-s /sbin/nologin, '']

sshd:
  text: Set `MaxAuthTries 3` in `/etc/ssh/sshd_config`.
  solution: |
    echo 'MaxAuthTries 3' >> /etc/ssh/sshd_config
    systemctl reload sshd
  right:
    - [sshd_config, sshd_config.d/10-tries.conf]
  wrong:
    - [reload, status]
    - ['3', '5']

a kernel parameter:
  text: Put `net.ipv4.ip_forward = 1` into `/etc/sysctl.d/90-router.conf`.
  solution: |
    echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/90-router.conf
    sysctl --system
  right:
    - [/etc/sysctl.d/90-router.conf, /etc/sysctl.conf]
  wrong:
    - ["echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/90-router.conf", sysctl -w net.ipv4.ip_forward=1]
    - [--system, -a]

an export:
  text: Share a folder in `/etc/exports`.
  solution: |
    dnf -y install nfs-utils
    mkdir /srv/pub
    echo '/srv/pub 10.8.0.0/24(rw,sync)' >> /etc/exports
    systemctl enable --now nfs-server
  right:
    - ['rw,sync', rw]
    - [/24, /255.255.255.0]
    - [/etc/exports, /etc/exports.d/pub.exports]
  wrong:
    - [rw, ro]
    - [10.8.0.0/24, '*']
    - [sync, no_root_squash]

a boolean:
  text: Let Apache connect to other servers.
  solution: |
    setsebool -P httpd_can_network_connect on
  right:
    - [' on', '=1']
  wrong:
    - [-P, '']

sudo:
  text: Let the operators use sudo.
  solution: |
    groupadd ops
    useradd -G ops kim
    echo '%ops ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/ops
  right:
    - ['NOPASSWD: ALL', 'NOPASSWD:ALL']
    - [sudoers.d/ops, sudoers.d/10-ops]
  wrong:
    - ['%ops', ops]
    - ['NOPASSWD: ', '']

a database:
  text: Create the database shop, and an account for it.
  solution: |
    dnf -y install mariadb-server
    systemctl enable --now mariadb
    mysql -e "CREATE DATABASE shop"
    mysql -e "CREATE USER 'app'@'localhost' IDENTIFIED BY 'secret'"
    mysql -e "GRANT ALL ON shop.* TO 'app'@'localhost'"
  right:
    - [GRANT ALL, grant all privileges]
  wrong:
    - [DATABASE shop, DATABASE shoe]
    - [ON shop, ON shoe]
    - [secret, other]
    - [GRANT ALL, GRANT SELECT]
    - [ON shop.*, ON *.*]

a redirect:
  text: Send the visitors of /old to http://new.example.com/menu for good.
  solution: |
    dnf -y install nginx
    printf 'server {\nlisten 8008;\nlocation /old {\nreturn 301 http://new.example.com/menu;\n}\n}\n' > /etc/nginx/conf.d/old.conf
    systemctl enable --now nginx
  right:
    - [location /old, location ^~ /old]
  wrong:
    - [new.example, news.example]
    - ['301', '302']

a closed path:
  text: Refuse every request for /admin.
  solution: |
    dnf -y install nginx
    printf 'server {\nlisten 8008;\nlocation /admin {\ndeny all;\n}\n}\n' > /etc/nginx/conf.d/admin.conf
    systemctl enable --now nginx
  right:
    - [deny all, return 403]
  wrong:
    - [deny all, allow all]
    - [location /admin, location /other]

sudo for two commands:
  text: Let kim run two commands as root. Add `Defaults:kim timestamp_timeout=0`.
  solution: |
    useradd kim
    printf 'Defaults:kim timestamp_timeout=0\nkim ALL=(root) /usr/bin/id, /usr/bin/df\n' > /etc/sudoers.d/kim
  right:
    - ['/usr/bin/id, /usr/bin/df', '/usr/bin/df,/usr/bin/id']
    - ['(root) ', '']
    - [(root), (ALL)]
  wrong:
    - [(root), (nobody)]
    - [/usr/bin/df, '/usr/bin/df, ALL']
    - [timeout=0, timeout=60]

mount options:
  text: Add `/dev/loop0 /scans xfs noexec 0 0` to /etc/fstab.
  solution: |
    truncate -s 2G /srv/disk; losetup /dev/loop0 /srv/disk; mkfs.xfs /dev/loop0; mkdir /scans
    echo '/dev/loop0 /scans xfs noexec 0 0' >> /etc/fstab
    mount -a
  right:
    - [noexec, 'defaults,noexec']
  wrong:
    - [noexec, defaults]

two programs:
  text: Set `MaxAuthTries 3` and `Banner /etc/issue` for sshd, and `Timeout 45` and `KeepAlive Off` for Apache.
  solution: |
    dnf -y install httpd
    printf 'MaxAuthTries 3\nBanner /etc/issue\n' >> /etc/ssh/sshd_config
    printf 'Timeout 45\nKeepAlive Off\n' >> /etc/httpd/conf/httpd.conf
  right:
    - [Tries 3, Tries   3]
  wrong:
    - [Tries 3, Tries 4]
    - [/etc/issue, none]
    - ['45', '50']
    - ['Off', 'On']
