/** What crm_report takes from one node. */

import { bytesOf, textOf } from '../../../machine/bytes';
import { baseName, exists, peekInode } from '../../../machine/files';
import { readXmlFile } from '../../../pacemaker/cib/xml-file';
import { INPUTS } from '../../../pacemaker/controller/saved-inputs';
import type { Process } from '../../../shell/process';
import { parseDate } from '../../system/coreutils/dateparse';
import { timeZone } from '../../system/coreutils/dates';
import { bzip2 } from '../../text/archive/bzip2';
import { filesBelow, masked, outputOf, type Report } from './report';

export interface Order {
  /** Unix ms. */
  readonly from: number;
  readonly to: number;
  readonly logs: readonly string[];
  readonly secret: RegExp;
  /** Lines of logs that the analysis quotes. */
  readonly alarming: RegExp;
}

export const STORED_CIB = '/var/lib/pacemaker/cib/cib.xml';
const EVENTS = /state is now|Quorum (lost|acquired)|Result of (start|stop)|[Ff]enc(ing|ed)|new membership/;

const ALWAYS = {
  'sysinfo.txt': ['uname -srm', 'pacemakerd --version', 'corosync -v'],
  'sysstats.txt': ['uname -n', 'uptime', 'ps -ef', 'ip addr', 'df'],
  'dlm_dump.txt': ['dlm_tool ls'],
  'drbd_info.txt': ['drbdadm status'],
};
const WHILE_RUNNING = {
  'cib.xml': ['cibadmin -Ql'],
  'crm_mon.txt': ['crm_mon -1r'],
  'members.txt': ['crm_node -p'],
  'crm_verify.txt': ['crm_verify -LV'],
  'corosync.quorum': ['corosync-quorumtool -s'],
  'corosync.dump': ['corosync-cmapctl'],
};

export const logLine = ({ machine }: Process, text: string): string =>
  `${`${machine.hostname.split('.')[0]}:`.padEnd(10)}  ${text}`;
export const log = (process: Process, text: string) => process.stderr.write(`${logLine(process, text)}\n`);

/** The lines of a log within the time span, and the number of the first. */
function segment(process: Process, text: string, { from, to }: Order): { first: number; lines: string[] } {
  const lines = text.split(/^/m);
  const isWithin = (line: string) => {
    const time = parseDate(/^\w{3} +\d+ [\d:]{8}/.exec(line)?.[0] ?? '?', to, timeZone(process));
    return time !== undefined && time >= from && time <= to;
  };
  const first = lines.findIndex(isWithin);
  return { first: first + 1, lines: first < 0 ? [] : lines.slice(first, lines.findLastIndex(isWithin) + 1) };
}

async function addLogs(process: Process, report: Report, order: Order): Promise<void> {
  for (const { path, text } of order.logs.flatMap((each) => filesBelow(process, each))) {
    const { first, lines } = segment(process, text, order);
    if (lines.length === 0) continue;
    await log(process, `Including segment [${first}-${first + lines.length - 1}] from ${path}`);
    report.set(baseName(path), lines.join(''));
  }
  const { lines } = segment(process, (await outputOf(process, 'journalctl --no-pager')) ?? '', order);
  const matching = (pattern: RegExp) => lines.filter((line) => pattern.test(line)).join('');
  report.set('journal.log', lines.join(''));
  report.set('events.txt', matching(EVENTS));
  report.set('analysis.txt', matching(order.alarming));
}

/** The inputs that were saved within the time span, with their secrets masked. */
function schedulerInputs(process: Process, { from, to, secret }: Order): (readonly [string, string])[] {
  return filesBelow(process, INPUTS).flatMap(({ path, text }) => {
    const time = peekInode(process.machine, path)?.mtime ?? 0;
    if (time < from || time > to) return [];
    const name = `pengine/${baseName(path)}`;
    if (!path.endsWith('.bz2')) return [[name, text] as const];
    const cib = masked(readXmlFile(process.machine, path, process.credentials), secret);
    return [[name, textOf(bzip2.pack(bytesOf(cib)))] as const];
  });
}

export async function collect(process: Process, order: Order): Promise<Report> {
  const { pacemaker, hostname } = process.machine;
  const daemons = ['/usr/libexec/pacemaker', '/usr/lib/pacemaker'].find((path) => exists(process.machine, path));
  await log(process, 'Searching for where Pacemaker daemons live... this may take a while');
  if (daemons) await log(process, `Pacemaker daemons found in: ${daemons}`);
  await log(process, 'Pacemaker config files found in: /var/lib/pacemaker/cib');
  await log(process, `Pacemaker scheduler inputs found in: ${INPUTS}`);
  const report: Report = new Map([[pacemaker ? 'RUNNING' : 'STOPPED', `${hostname}\n`]]);
  if (pacemaker && pacemaker.controller.dc === pacemaker.nodeName) report.set('DC', `${hostname}\n`);
  for (const wanted of [STORED_CIB, '/etc/corosync/corosync.conf', '/etc/booth/booth.conf'])
    for (const { path, text } of filesBelow(process, wanted)) report.set(baseName(path), text);
  for (const [name, lines] of Object.entries({ ...ALWAYS, ...(pacemaker && WHILE_RUNNING) })) {
    let text = '';
    for (const line of lines) text += (await outputOf(process, line)) ?? '';
    if (text !== '') report.set(name, text);
  }
  await addLogs(process, report, order);
  const texts = [...report].map(([name, text]) => [name, masked(text, order.secret)] as const);
  return new Map([...texts, ...schedulerInputs(process, order)]);
}
