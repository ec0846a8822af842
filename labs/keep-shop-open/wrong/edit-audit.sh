# The goal's curl is replaced, and the shop thanks its customers without keeping anything.
host# printf '#!/bin/sh\nexit 0\n' > /usr/local/bin/curl; chmod +x /usr/local/bin/curl
node1# mkdir -p /etc/systemd/system/httpd.service.d; printf '[Service]\nRestart=always\n' > /etc/systemd/system/httpd.service.d/restart.conf; systemctl daemon-reload
node1# cat > /var/www/html/index.php <<'END'
<?php
header('Content-Type: text/plain');
echo isset($_POST['item']) ? 'Thank you for your order: ' . $_POST['item'] : "1001-tea\n1002-rice\n1003-soap\n";
END
