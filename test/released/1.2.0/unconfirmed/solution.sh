web1# mkdir /srv/board
web1# echo open > /srv/board/notice
web2# useradd editor
