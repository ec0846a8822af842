nodes# echo {{record}} > /var/www/html/records.txt
