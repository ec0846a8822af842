import { synopsis } from './pcs';

/**
 * The differences between two identical runs on a real cluster. Each rule names what it masks; everything else is compared.
 */
const rules: readonly [what: string, pattern: RegExp, replacement: string][] = [
  // Clocks: the moment of the run.
  [
    'weekday date time',
    /\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) (Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) {1,2}\d{1,2} \d\d:\d\d:\d\d( \d{4})?/g,
    '$DATE',
  ],
  // How long a pass of fsck.gfs2 took (it tells its progress as a second turns), and how far a resync has come: the machine's speed.
  ['time of a check', /(?:\r?\d+ percent complete\.\r)*(\w+ completed in )[\d.]+s/g, '$1$$TIME'],
  ['resync so far', /(peer-disk:\w+ done:)[\d.]+/g, '$1$$PERCENT'],
  // All that fuser writes to standard output: process ids in six cells, without a newline.
  ['pid of fuser', /^(kernel)?(?=.{6}$) +\d+$/g, '$1 $$PID'],
  // Random for a GPT and each of its partitions. Type GUIDs are compared.
  ['guid', /(identifier: |\(GUID\): |GUID: |label-id: |uuid=)[\dA-F]{8}(-[\dA-F]{4}){3}-[\dA-F]{12}/g, '$1$$GUID'],
  ['time of a line of booth', /\w{3} \d\d \d\d:\d\d:\d\d(?= \S+ booth: )/g, '$DATE'],
  ['weekday iso time', /\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) \d{4}-\d\d-\d\d \d\d:\d\d:\d\d( UTC)?/g, '$DATE'],
  ['iso time', /\b\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(\.\d+)?(Z| ?[+-]\d\d:?\d\d)?/g, '$DATE'],
  ['journal time', /^(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d\d \d\d:\d\d:\d\d/gm, '$DATE'],
  ['time of an alert', /^\d\d:\d\d:\d\d\.\d{6}: /gm, '$TIME: '],
  ['ls time', /\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) [ \d]\d ([ \d]\d:\d\d| \d{4})\b/g, '$DATE'],
  ['age', /; (\d+(y|month|w|d|h|min|s|ms|us) ?)+ ago/g, '; $AGE ago'],
  ['age on a heading', /\b\d+(min|s|ms) (\d+(s|ms) )?ago/g, '$AGE ago'],
  ['seconds since the boot in dmesg', /^\[ *\d+\.\d{6}\]/gm, '[$TIME]'],
  ['time and speed of dd', /( copied), [\d.e-]+ s, [\d.]+ [kMG]?B\/s/g, '$1, $TIME'],
  ['clocks of the lock daemons', /\b((?:lvmlockd|dlm_controld)\[\d+\]:|daemon now|node \d+ M add) \d+/g, '$1 $TIME'],
  ['time that GFS2 took for a journal', /(head lookup took) \d+ms/g, '$1 $TIME'],
  ['cpu time', /^( *CPU: ).*$/gm, '$1$TIME'],
  ['cpu time of a domain', /^(CPU time: +)[\d.]+s$/gm, '$1$TIME'],
  ['snapshot that is named by its second', /^(Domain snapshot | )\d{10}(?= created| +\$DATE)/gm, '$1$TIME'],
  ['when a connection was last active', /^(connection\.timestamp: +|timestamp=)\d{10}$/gm, '$1$TIME'],
  ['MainPID', /^MainPID=[1-9]\d*$/gm, 'MainPID=$PID'],
  ['time of a snapshot', /(<creationTime>)\d{10}/g, '$1$TIME'],
  ['memory of a unit', /^( *Memory: )[\d.]+[BKMG]$/gm, '$1$N'],
  ['how long a unit that failed at once was up', /^( *Duration: )\d+ms$/gm, '$1$TIME'],
  ['round trips', /\b(time=|mdev = )[\d.]+(\/[\d.]+){0,3} ms/g, '$1$N ms'],
  ['time that pings took', /(packet loss, time) \d+ms/g, '$1 $TIME'],
  ['ps start and cpu time', /\b\d\d:\d\d (\?|pts\/\d+) +\d\d:\d\d:\d\d/g, '$TIME'],
  [
    'operation and run times in ms',
    /\b(exec|queue|last-run|exec_time|queue_time)(-time|_time)?=(["']?)\d+(ms)?\3/g,
    '$1$2=$N',
  ],
  ['run time of a failed action', /( at \$DATE after )(\d+ms|(\d+m)?[\d.]+s)$/gm, '$1$N'],
  [
    'unix times',
    /\b(last-rc-change|last-run|cib-last-written|in_ccm|crmd|shutdown|in_cluster|as_peer)(=")\d{10}(")/g,
    '$1$2$TIME$3',
  ],
  // Process ids, and the columns they widen.
  ['pid in brackets', /\[\d+\]:/g, '[$PID]:'],
  ['ps columns of a process that an agent signals', /(signal \w+ to: \w+) +\d+ +\d+ +\d+ \d\d:\d\d/g, '$1 $PID'],
  ['pid that an agent names', /(apache PID |\(pid[ :])\d+/g, '$1$PID'],
  ['pid before a command line of pgrep -a', /^\d+( \/usr\/sbin\/)/gm, '$PID$1'],
  ['pid of pvscan', /\bpvscan\[\d+\]/g, 'pvscan[$PID]'],
  ['pids that pgrep gives of the lock daemons', /^\d+(?= (dlm_controld|lvmlockd) -)/gm, '$PID'],
  ['pid=', /pid=\d+/g, 'pid=$PID'],
  ['pid of a client of the fencer', /\b(stonith_admin|pacemaker-controld)\.\d+/g, '$1.$PID'],
  ['fd=', /fd=\d+/g, 'fd=$FD'],
  ['Main PID', /(Main PID|Process): \d+/g, '$1: $PID'],
  ['pid in a control group', /(├─|└─|`-) *\d+ /g, '$1$PID '],
  ['pid column of corosync-cpgtool', /^(\t\t) *\d+(\t +\d+ \()/gm, '$1$PID$2'],
  // ss pads its lines to the longest, which is as long as the digits of the process ids make it.
  ['padding of ss', /(\)\)|Peer Address:Port ?Process) +$/gm, '$1'],
  ['pid column of ps ax', /^ +\d+( \? +[RS])/gm, '$PID$1'],
  ['pid columns of ps -ef', /^(\S+) +\d+ +\d+ +\d+ /gm, '$1 $PID '],
  // Artifacts of the recorder's containers: numbers of their links' other ends, addresses made from random MACs.
  ['other end of a link', /@if\d+\b *(?=UP|DOWN|UNKNOWN|:|$)/gm, '@if$N '],
  ['link-local address', /\bfe80::[0-9a-f:]+/g, 'fe80::$MAC'],
  // How long the kernel had been asking in vain for a host's address when curl came to ask it (0 to 6148 in one run).
  ['time of a refused connection', /(port \d+ after )\d+ ms:/g, '$1$N ms:'],
  // qnetd answers the last client to report with "No change"; the vote follows in brackets.
  ['latest word of qnetd', /(Vote:\t+)(?:No change|N?ACK) (?=\(N?ACK\)$)/gm, '$1'],
  ['port of a client', /(::ffff:[\d.]+:)\d+$/gm, '$1$PORT'],
  ['port of an initiator', /(?<=:3260 +[\d.]+:)\d{5}|\d{5}(?= +[\d.]+:3260)/g, '$PORT'],
  ["milliseconds in a fence agent's log", /(\$DATE),\d{3}(?= [A-Z]+:)/g, '$1'],
  ['jiffies', /last rx \d+, last ping \d+, now \d+/g, 'last rx $TIME'],
  ['slot of a SCSI command', /\btag#\d+/g, 'tag#$N'],
  // RPC daemons take any free port above 32767.
  ['free port in rpcinfo', /\b[3-6]\d{4}( {2}(status|mountd|nlockmgr))$/gm, '$PORT$1'],
  ['free port of a listener', /(mountport=|0\.0\.0\.0:|\[::\]:)[3-6]\d{4}\b/g, '$1$PORT'],
  // The old corosync.conf is kept under the moment at which it was replaced.
  ['time in a name', /\b(corosync\.conf\.)\d{10}\b/g, '$1$TIME'],
  // How much the daemons logged.
  ['sizes of log files that find prints', /^(\S{10} \S+ \S+) \d+( \/\S+\.log)$/gm, '$1 $N$2'],
  // How often the ring was formed while the daemons came up one after the other.
  ['sequence of the ring', /\b(Ring ID:\s+\d+)\.[0-9a-f]+/g, '$1.$SEQ'],
  ['the same, as dlm_tool has it', /\bring seq (\d+) \1\b/g, 'ring seq $SEQ'],
  // Random ids.
  ['WWN of a LUN', /6001405[0-9a-f]{25}/g, '$WWN'],
  ['made-up iSCSI name', /(:sn\.|debian:01:)[0-9a-f]{12}\b/g, '$1$HEX'],
  ['alias of a LUN', /(alias"?: "?)[0-9a-f]{10}\b/g, '$1$HEX'],
  ['UUID of LVM', /\b\w{6}(-\w{4}){5}-\w{6}\b/g, '$UUID'],
  ['32 hex digits', /\b[0-9a-f]{32}\b/g, '$HEX'],
  ['uuid', /\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '$UUID'],
  ['SSH fingerprint', /SHA256:[A-Za-z0-9+/]{43}/g, 'SHA256:$KEY'],
  ['SSH key', /\bAAAA[A-Za-z0-9+/]{40,}={0,2}/g, '$KEY'],
  ['picture of an SSH key', /^\|[ .=+o*BOX@%&#/^SE]{17}\|$/gm, '|$ART|'],
  ['key files have other sizes in no run', /\b(cluster_uuid: )\S+/g, '$1$HEX'],
  // Debian's revision suffixes of versions.
  ['Debian revision', /(\d[\w.+:~-]*?)(-\d+)?\+deb12u\d+\b/g, '$1$DEB'],
];

/** Lines of a kind that several hosts print in the order in which they happened to answer. */
const hostLine = /^ *(Error: )?[\w.-]+\.example\.com: /;

/** Sorts runs of neighbouring lines of a kind whose order varies from run to run. */
function sortRuns(text: string, kind: RegExp): string {
  const out: string[] = [];
  let run: string[] = [];
  const flush = () => {
    out.push(...run.sort());
    run = [];
  };
  for (const line of text.split('\n')) {
    if (kind.test(line)) run.push(line);
    else {
      flush();
      out.push(line);
    }
  }
  flush();
  return out.join('\n');
}

/** A line of `find -printf '%M %u %g %s %p'`: files come in the order in which their file system keeps them. */
const foundLine = /^[-dlbcps][rwxsStT-]{9} \S+ \S+ \S+ \/\S*$/;

/** ls sorts the links of LUNs by their WWNs, which are random. */
const lunLink = /^lrwx.*\$WWN/;

/** One host's reload of corosync is enough: which of them is asked first differs from call to call. */
const reloaded = /^[\w.-]+(: Corosync configuration reloaded)$/gm;

/** The explanations in the help of corosync's tools are ours, so only its synopsis lines and option names are compared. */
function corosyncSynopsis(text: string): string {
  if (!/^\s*(usage:\s+)?corosync-(cfgtool \[\[|cmapctl \[|quorumtool <)/.test(text)) return text;
  const exact = /corosync-(?:cfgtool|cmapctl|quorumtool) .*|^\s+--?\w+(?: <[^>]+>)?/gm;
  return (text.match(exact) ?? []).join('\n');
}

/** An output without what differs from run to run; usage screens by their synopsis lines. */
export function normalise(text: string): string {
  let plain = sortRuns(text.replace(reloaded, 'some.example.com$1'), hostLine);
  for (const [, pattern, replacement] of rules) plain = plain.replace(pattern, replacement);
  return synopsis(sortRuns(sortRuns(corosyncSynopsis(plain), foundLine), lunLink));
}
