#!/bin/bash
# fence_lab: switches the lab's machines by its power controller, to which it speaks by ssh.
# Options stand behind the name, or as lines NAME=VALUE on standard input.

metadata() {
  cat <<'END'
<?xml version="1.0" ?>
<resource-agent name="fence_lab" shortdesc="Fence agent for the lab's power controller">
<longdesc>Switches the machines of the lab off and on.</longdesc>
<vendor-url>http://www.example.com</vendor-url>
<parameters>
	<parameter name="action" unique="0" required="1">
		<getopt mixed="-o, --action=[action]" />
		<content type="string" default="reboot"  />
		<shortdesc lang="en">What to do</shortdesc>
	</parameter>
	<parameter name="ip" unique="0" required="1">
		<getopt mixed="-a, --ip=[ip]" />
		<content type="string"  />
		<shortdesc lang="en">Address of the power controller</shortdesc>
	</parameter>
	<parameter name="ipport" unique="0" required="0">
		<getopt mixed="-u, --ipport=[port]" />
		<content type="integer" default="7400"  />
		<shortdesc lang="en">Port of the power controller</shortdesc>
	</parameter>
	<parameter name="plug" unique="0" required="1" obsoletes="port">
		<getopt mixed="-n, --plug=[id]" />
		<content type="string"  />
		<shortdesc lang="en">Machine to switch</shortdesc>
	</parameter>
	<parameter name="delay" unique="0" required="0">
		<getopt mixed="--delay=[seconds]" />
		<content type="second" default="0"  />
		<shortdesc lang="en">Seconds to wait first</shortdesc>
	</parameter>
</parameters>
<actions>
	<action name="on" automatic="0"/>
	<action name="off" />
	<action name="reboot" />
	<action name="status" />
	<action name="list" />
	<action name="list-status" />
	<action name="monitor" />
	<action name="metadata" />
	<action name="manpage" />
	<action name="validate-all" />
</actions>
</resource-agent>
END
}

fail() {
  echo "$(date '+%Y-%m-%d %H:%M:%S'),000 ERROR: $1" >&2
  exit 1
}

action=reboot ip= plug= delay=0
take() {
  case $1 in
    -o | --action | action | option) action=$2 ;;
    -a | --ip | ip) ip=$2 ;;
    -n | --plug | plug | port) plug=$2 ;;
    --delay | delay) delay=$2 ;;
  esac
}
if [ $# -eq 0 ]; then
  while IFS='=' read -r name value; do take "$name" "$value"; done
fi
while [ $# -gt 0 ]; do
  case $1 in
    *=*) take "${1%%=*}" "${1#*=}" && shift ;;
    *) take "$1" "$2" && shift && shift ;;
  esac
done

case $action in metadata | manpage) metadata && exit 0 ;; esac
[ -n "$ip" ] || fail 'Failed: You have to enter fence address'
[ "$action" = validate-all ] && exit 0

ask() {
  answer=$(ssh -o StrictHostKeyChecking=no -o LogLevel=ERROR -o ConnectTimeout=10 -i /etc/fence_lab.key "root@$ip" power "$@" 2>&1) ||
    fail "Unable to connect/login to fencing device: $answer"
  case $answer in ERR*) fail "$answer" ;; esac
}

case $action in
  monitor) ask list && exit 0 ;;
  list | list-status) ask list && echo "$answer" && exit 0 ;;
esac
[ -n "$plug" ] || fail 'Failed: You have to enter plug number or machine identification'
[ "$delay" = 0 ] || sleep "$delay"
ask "$action" "${plug%%.*}"
case $action in
  status) echo "Status: ${answer^^}" && [ "$answer" = on ] || exit 2 ;;
  off) echo 'Success: Powered OFF' ;;
  on) echo 'Success: Powered ON' ;;
  reboot) echo 'Success: Rebooted' ;;
esac
