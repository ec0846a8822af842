/** The programs that write to a cluster's logs, under their present and former names. */

const NAMES = [
  ['controller', 'pacemaker-controld|crmd|tengine'],
  ['scheduler', 'pacemaker-schedulerd|pengine'],
  ['fencer', 'pacemaker-fenced|stonith-ng|stonithd'],
  ['executor', 'pacemaker-execd|lrmd'],
  ['cib', 'pacemaker-based|cib'],
  ['attributes', 'pacemaker-attrd|attrd'],
  ['remote', 'pacemaker[-_]remoted?'],
  ['pacemaker', 'pacemakerd?'],
  ['qdevice', '(?:corosync-)?qdevice'],
  ['qnetd', '(?:corosync-)?qnetd'],
  ['corosync', 'corosync|openais'],
  ['heartbeat', 'heartbeat|ccm'],
  ['sbd', 'sbd'],
  ['dlm', 'dlm_controld|dlm_stonith|lvmlockd|clvmd'],
  ['booth', 'boothd?(?:-site|-arbitrator)?'],
  ['pcsd', 'pcsd'],
  ['drbd', String.raw`drbd(?:adm|setup)?|crm-(?:un)?fence-peer(?:\.9)?\.sh`],
  ['proxmox', 'pmxcfs|pve-ha-[cl]rm'],
  ['keepalived', '[Kk]eepalived(?:_vrrp|_healthcheckers)?'],
  ['tool', 'crm_(?:attribute|mon|node|resource|simulate|ticket|verify)|cibadmin|stonith_admin|attrd_updater'],
  ['fenceAgent', String.raw`fence_\w{1,40}|external/\w{1,40}|stonith`],
  ['agent', String.raw`[\w.-]{1,60}\((?!\d+\))[\w.:-]{1,200}\)`],
] as const;

export type Component = (typeof NAMES)[number][0];

/** The source of a pattern for any of the names. */
export const COMPONENT_NAME = NAMES.map(([, names]) => names).join('|');

const PATTERNS = NAMES.map(([component, names]) => [component, new RegExp(`^(?:\\S*/)?(?:${names})$`)] as const);
const MENTION =
  /\b(?:corosync(?:[- ]q(?:device|netd))?|pacemaker(?:[-_ ]remote)?|sbd|pcsd|booth|drbd|dlm|gfs2|ocfs2|stonith)/i;

export const componentOf = (daemon: string): Component | undefined =>
  PATTERNS.find(([, pattern]) => pattern.test(daemon))?.[0];

/** The component that wrote a line, or else the one that it names, as systemd and the kernel do. */
export function subjectOf({ daemon, text }: { readonly daemon: string; readonly text: string }): Component | undefined {
  const named = MENTION.exec(text)?.[0].toLowerCase().replace(' ', '-') ?? '';
  if (!named && !componentOf(daemon))
    return /\bfence_\w|fencing device|plug status/.test(text) ? 'fenceAgent' : undefined;
  return componentOf(daemon) ?? (/dlm|fs2/.test(named) ? 'dlm' : componentOf(named));
}
