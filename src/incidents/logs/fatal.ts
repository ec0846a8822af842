/** Lines after which a machine, a daemon, a file system or a replica is out of service. Syslog's files don't state their level. */

const WORDINGS = [
  /Kernel panic|BUG: soft lockup|do_exit: Rebooting system|Fatal error ?:/,
  /Unrelated data, aborting|Split-Brain detected but unresolved|I shall become SyncTarget, but|peer's disk size is too small/,
  /Authentication of peer failed|incompatible \S+ settings|Can only connect to data with|ambiguous node id|Local IO failed/,
  /Different (?:verify|csums)-alg settings|Multiple primaries not allowed|EXT4-fs error|^\w+: Unknown parameter '/,
  /Filesystem has been shut down|Shutting down filesystem|Remounting filesystem read-only|Aborting journal on/,
  /fsid=\S+ (?:fatal: |File system withdrawn)|Invalidating snapshot|device-mapper: table: |VFS: Can't find|Can't open blockdev/,
  /Invalid superblock magic|kernel_bind\(\) failed|for APTPL metadata failed|Detected NON_EXISTENT_LUN|has no server available/,
  /Lost connection to cluster layer/,
  /Could not connect to Corosync C|Connection to the scheduler failed|Shutting down: stonith-watchdog-timeout/,
];

const FATAL = new RegExp(WORDINGS.map(({ source }) => source).join('|'));

/** A command that was pasted, or logged by sudo or cron, may only be looking for a message. */
export const COMMAND = /(?:\bCOMMAND=|\bCMD \(|\b(?:[a-z]{0,3}grep|awk|sed|journalctl) ).*/;

export const isFatal = (text: string): boolean => FATAL.test(text) && FATAL.test(text.replace(COMMAND, ''));
