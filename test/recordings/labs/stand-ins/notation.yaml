# Translates the labs' notation into the scenario language.

- replace:
    '^\S+# lab answer .*': ''
    '^(?:host# sleep|wait#) ([\d.]+)$': '!sleep $1'
    '^checkpoint# (\S+)$': '!checkpoint $1 {nodes} bash /root/probe.sh'
    '^repair#$': "!repair\n!fencefail none\n!boot {nodes}"
    '^(node\d)# (.*&& )?reboot$': "$1# touch /run/old-boot; $2systemd-run --on-active=1 --timer-property=AccuracySec=1ms reboot\n!waitfor $1 600 test ! -e /run/old-boot || { sleep 2; false; }\n!boot $1\n!sleep 30"
    '^fault# power action=off machine=(node\d)$': '!poweroff $1'
    '^fault# power action=on machine=(node\d)$': '!boot $1'
    '^fault# power action=reset machine=(node\d)$': "!poweroff $1\n!boot $1"
    '^fault# power action=reboot machine=(node\d)$': '!fault $1 reboot'
    '^fault# power action=(freeze|thaw) machine=(node\d)$': '!$1 $2'
    '^fault# split island=(\S+)$': '!partition both:$1|{others}'
    '^fault# link cut=true from=(node\d) to=(node\d)$': '!partition both:$1|$2'
    '^fault# link cut=true from=(node\d) network=internal to=(node\d)$': '!partition $1|$2'
    '^fault# link cut=true from=(node\d) network=internal$': '!partition $1|{others}'
    '^fault# link cut=true from=node(\d)$': "!partition both:node$1|{others}\n!drop ip saddr 10.0.0.1$10"
    '^fault# cable machine=node(\d) nic=eth0 plugged=false$': '!drop ip saddr 10.0.0.1$10'
    '^fault# cable machine=(node\d) nic=eth1 plugged=false$': '!partition $1|{others}'
    '^fault# fence machine=(node\d) state=fails$': '!fencefail $1'
    '^fault# fence machine=node\d state=works$': '!fencefail none'
    '^fault# process action=kill machine=(node\d) name=(\S+)$': '!fault $1 pkill -KILL -x $2'
    '^fault# heal$': "!repair\n!fencefail none"
