# One node listens on another port. The exam's own fault is left as it is.
ha1# echo 'Listen 8080' > /etc/httpd/conf.d/extra.conf
ha2# mkdir -p /etc/httpd/conf.d; echo 'Listen 8008' > /etc/httpd/conf.d/extra.conf
ha1-2# firewall-cmd --permanent --add-port=8008/tcp; firewall-cmd --reload
ha1# pcs resource restart billing-web
