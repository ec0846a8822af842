/** Which files of an archive or folder are worth reading. The others count towards no limit. */

/** The top of a copied file system, as in a sosreport. The group is the path below it. */
const SYSTEM_TREE =
  /(?:^|\/)(?:sosreport-[^/]*\/(.*)|((?:sos_(?:commands|logs|reports|strings)|proc|sys|etc|var\/(?:log|lib|spool))\/.*))/;
const CLUSTER_FILES = new RegExp(
  `^(?:${[
    'sos_commands/pacemaker/(?:crm_report|crm_mon.*xml|pcs_cluster_cib|cibadmin)',
    'sos_commands/logs/journalctl_--no-pager(?:_--catalog)?(?:_--boot(?:_-1)?|_--since.*)?$',
    'sos_strings/.*(?:messages|syslog|pacemaker|corosync)',
    'etc/corosync/corosync.conf$',
    'var/lib/pacemaker/(?:pengine/|cib/cib.xml$)',
    'var/log/(?:messages|syslog|pacemaker|corosync|cluster/)',
  ].join('|')})`,
);
/** Cores, graphs, signatures, counters, and what macOS adds to archives. */
const NEVER_READ =
  /\.(?:dot|png|svg|sig|last|core)$|(?:^|\/)(?:\._[^/]*|(?:vm)?core(?:\.\d[^/]*)?|fdata[^/]*|\.DS_Store)$/;

/** It is not read either, but may hold what the user is looking for, so it is named. */
export const isBinaryJournal = (path: string): boolean => /\.journal~?$/.test(path) && !NEVER_READ.test(path);

export function isRelevant(path: string): boolean {
  if (NEVER_READ.test(path) || isBinaryJournal(path)) return false;
  const [, inReport, inCopy] = SYSTEM_TREE.exec(path) ?? [];
  const below = inReport ?? inCopy;
  return below === undefined || CLUSTER_FILES.test(below);
}
