/** Lines that tell of a trouble in or around the cluster, but of no event whose effects an account could follow. */

const SCHEDULER = 'pacemaker-schedulerd pengine';
const CONTROLLER = 'pacemaker-controld crmd';
const FENCER = 'pacemaker-fenced stonith-ng stonithd';

/** The daemons that say it, and its wording. The groups are the names that it is about. */
export const SYMPTOMS = [
  ['noFenceDevice', SCHEDULER, /^Resource start-up disabled since no STONITH/],
  ['noQuorum', SCHEDULER, /^(?:Fencing and resource management disabled due to lack of quorum|We do not have quorum)/],
  ['configurationErrors', SCHEDULER, /^Configuration errors found during/i],
  ['fatalFailure', SCHEDULER, /^Preventing (\S+) from re-?starting anywhere/],
  ['hardFailure', SCHEDULER, /^Preventing (\S+) from re-?starting on ([^\s:]+)[ :]/],
  ['toBeFenced', SCHEDULER, /^Scheduling [Nn]ode (\S+) for (?:STONITH|fencing)/],
  ['fenceAsked', 'pacemaker-attrd attrd', /^Setting terminate\[(\S+)\][^:]*: \S+ -> (?:true|yes|on|1)\b/],
  ['gaveUp', CONTROLLER, /^Too many failures (?:\(\d+\) )?to fence ([^\s,]+)[ ,]/],
  ['survivedFencing', CONTROLLER, /^We were alleg\w+ just fenced by (\S+) /],
  ['unfencingFailed', CONTROLLER, /^Unfencing of (\S+) (?:by \S+ )?failed/],
  [
    'remoteLost',
    CONTROLLER,
    /^(?:Lost connection to Pacemaker Remote node|Unexpected disconnect on remote-node) (\S+)/,
  ],
  ['fatalExit', 'pacemakerd', /^Shutting cluster down because ([\w-]+)\[\d+\] had fatal failure/],
  ['noQuorum', 'pacemakerd', /^Quorum lost/],
  ['highLoad', CONTROLLER, /^High CPU load detected/],
  ['staleFencing', `${FENCER} ${CONTROLLER}`, /^(?:Operation \S+ targeting|Peer) (\S+) .*Initiated by earlier fencer/],
  ['noDeviceFor', FENCER, /^Couldn't find anyone to fence (?:\((?!on\))\w+\) )?([\w.-]+) /],
  [
    'corosyncLost',
    `${CONTROLLER} ${FENCER} pacemakerd pacemaker-attrd attrd pacemaker-based cib`,
    /^Connection to the CPG API failed/,
  ],
  ['retransmits', 'corosync', /Retransmit List/],
  ['noMembership', 'corosync', /Totem is unable to form a cluster/],
  ['badPackets', 'corosync', /Digest does not match|invalid digest|Invalid packet data|Unable to decrypt/],
  ['noQuorum', 'corosync', /This node is within the non-primary component/],
  [
    'fencerLost',
    CONTROLLER,
    /^(?:STONITHd|Fencer) failure resulted in|^Fencing daemon connection failed|^Lost (?:fencer connection|connection to fencer)/,
  ],
  ['controllerError', CONTROLLER, /^Could not recover from internal error/],
  ['failureNoted', 'attrd', /^Sending flush op to all hosts for: (?:fail-count|last-failure)-(\S+) \([1-9I]/],
  ['corosyncExit', 'corosync', /Corosync Cluster Engine exiting with status (-?[1-9]\d*)/],
  ['silentClient', 'corosync-qnetd', /^Client (?:::ffff:)?(\S+):\d+ \S+ sen[dt] any message during (\d+)ms/],
  ['dlmWaits', 'dlm_controld', / (\S+) wait for fencing/],
  [
    'startFailed',
    'systemd',
    /^(?:Failed to start|Dependency failed for) (?:\S+ - )?(Corosync Q\w+(?: Network)?|Corosync|Pacemaker Remote|Pacemaker) /,
  ],
  ['slowSbd', 'sbd', /Latency: /],
  ['sbdReset', 'sbd', /Rebooting system/],
  ['sbdMessage', 'sbd', /Received command (?:reset|off|crashdump) from (\S+)/],
  ['sbdMessage', 'sbd', /\/dev\/\S+ requested a (?:reset|shutoff|crashdump)/],
  [
    'unitKilled',
    'systemd',
    /^([\w@.-]+)\.service: [Mm]ain process exited, code=(?:killed|dumped), status=\d+\/(?!TERM)(\w+)/,
  ],
  ['outOfMemory', 'kernel', /[Oo]ut of memory: Kill(?:ed)? process \d+ \(([\w.-]+)\)/],
  ['hungTask', 'kernel', /task ([\w./-]+):\d+ blocked for more than/],
  ['lockup', 'kernel', /soft lockup - CPU/],
  ['ioError', 'kernel', /I\/O error,? (?:on )?dev(?:ice)? ([\w-]+)/],
  ['interfaceDown', 'kernel', /\b([\w.-]{1,15}):? (?:NIC )?Link is Down/],
  ['splitBrain', 'kernel', /Split-Brain detected(?: but unresolved|, dropping)/],
] as const;

export type Symptom = (typeof SYMPTOMS)[number][0];
