/** The commands that show more about the programs that reported trouble. None of them changes the cluster. */

import { type Component, subjectOf } from '../logs/components';
import type { LogLine } from '../logs/parse';
import { isUnnamed } from '../logs/writer';
import { lineMessages } from './line-messages';
import { type Statement, statement } from './statement';

const PACEMAKER = ['crm_mon -1rf', 'journalctl -u pacemaker -u corosync'];
const FENCING = ["stonith_admin --history '*'", 'stonith_admin --list-registered'];
const COMMANDS: Record<Component, readonly string[]> = {
  controller: PACEMAKER,
  scheduler: ['crm_verify -LV', 'crm_simulate -Ls'],
  fencer: FENCING,
  executor: PACEMAKER,
  cib: PACEMAKER,
  attributes: PACEMAKER,
  remote: ['journalctl -u pacemaker_remote'],
  pacemaker: PACEMAKER,
  qdevice: ['corosync-qdevice-tool -sv', 'journalctl -u corosync-qdevice'],
  qnetd: ['corosync-qnetd-tool -lv', 'journalctl -u corosync-qnetd'],
  corosync: ['journalctl -u corosync', 'cat /etc/corosync/corosync.conf', 'corosync-cfgtool -s'],
  heartbeat: ['cat /etc/ha.d/ha.cf'],
  sbd: ['journalctl -u sbd'],
  dlm: ['dlm_tool status', 'dlm_tool ls'],
  booth: ['booth list'],
  pcsd: ['journalctl -u pcsd', 'tail -n 100 /var/log/pcsd/pcsd.log'],
  drbd: ['drbdadm status', 'journalctl -k'],
  proxmox: ['pvecm status', 'journalctl -u pve-cluster -u corosync'],
  keepalived: ['journalctl -u keepalived'],
  tool: PACEMAKER,
  fenceAgent: FENCING,
  agent: PACEMAKER,
};
const HOSTS_MAX = 2;
const COMMANDS_MAX = 5;

function commandsFor(line: LogLine): readonly string[] {
  const subject = subjectOf(line);
  return subject ? COMMANDS[subject] : [];
}

/** `lines` has the gravest first. */
export function nextSteps(lines: readonly LogLine[]): Statement[] {
  return [...Map.groupBy(lines.filter(subjectOf), ({ node }) => node)].slice(0, HOSTS_MAX).map(([node, own]) => {
    const commands = [...new Set(own.flatMap(commandsFor))].slice(0, COMMANDS_MAX).map((command) => `"${command}"`);
    return statement(({ language }) => lineMessages[language].fetch(commands.join(', '), isUnnamed(node) ? '' : node));
  });
}
