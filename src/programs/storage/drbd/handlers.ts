const FIND_CONSTRAINT = `clone=$(cibadmin -Q --xpath "//clone[.//nvpair[@name='drbd_resource' and @value='$DRBD_RESOURCE']]") || exit 1
clone=\${clone#* id=\\"}
clone=\${clone%%\\"*}
id=drbd-fence-by-handler-$DRBD_RESOURCE-$clone
constraint="//rsc_location[@id='$id']"`;

const FENCE = `#!/bin/bash
# The peer is gone: have Pacemaker promote this node only, until the peer has caught up.
${FIND_CONSTRAINT}

# The constraint spares the host's name. If the cluster calls this node otherwise, it bars every node.
me=$(uname -n)

# If the cluster has lost the peer too, its own fencing comes first.
for ((tries = 45; ; tries--)); do
    [[ $(crm_mon -1) == *"$DRBD_PEER: UNCLEAN"* ]] || break
    ((tries > 0)) || exit 1
    sleep 2
done
[[ $(crm_mon -1) == *"OFFLINE: ["*" $DRBD_PEER "* ]] && status=5 || status=4
[[ $status == 4 || $(drbdadm dstate "$DRBD_RESOURCE") == UpToDate/* ]] || exit 5

if placed=$(cibadmin -Q --xpath "$constraint" 2>/dev/null); then
    [[ $placed == *"value=\\"$me\\""* ]] || exit 1
else
    cibadmin -C -o constraints -X "<rsc_location rsc='$clone' id='$id'>
      <rule role='Promoted' score='-INFINITY' id='$id-rule'>
        <expression attribute='#uname' operation='ne' value='$me' id='$id-expr'/>
      </rule>
    </rsc_location>" || exit 1
    logger -t "\${0##*/}" "INFO placed constraint '$id'"
fi
exit $status
`;

const UNFENCE = `#!/bin/bash
# Both copies are up to date again: either node may be promoted.
${FIND_CONSTRAINT}
cibadmin -Q --xpath "$constraint" &>/dev/null || exit 0
cibadmin -D --xpath "$constraint" && logger -t "\${0##*/}" "INFO Removed constraint '$id'"
`;

const NOTIFY = `#!/bin/bash
event=\${0##*/notify-}
text="DRBD resource $DRBD_RESOURCE on $(hostname): \${event%.sh}"
logger -t "\${0##*/}" "$text"
echo "$text" | mail -s "$text" "\${1:-root}"
`;

const NOTIFIED =
  'emergency-reboot emergency-shutdown io-error out-of-sync pri-lost-after-sb pri-on-incon-degr split-brain';

/** The scripts in /usr/lib/drbd that a resource's handlers name. */
export const handlerScripts = {
  'crm-fence-peer.sh': FENCE,
  'crm-fence-peer.9.sh': FENCE,
  'crm-unfence-peer.sh': UNFENCE,
  'crm-unfence-peer.9.sh': UNFENCE,
  ...Object.fromEntries(NOTIFIED.split(' ').map((event) => [`notify-${event}.sh`, NOTIFY])),
};
