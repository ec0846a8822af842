import { forgetHistory, shareHistory, shownHistory } from '../../../../pacemaker/fencer/history';
import { hasPacemaker } from '../../../../pacemaker/peers';
import { ctime } from '../../../../pacemaker/time';
import type { FencingRecord } from '../../../../world/fencing';
import { descendant } from '../../../../xml/walk';
import { counted } from '../../../kit/text';
import { fenceEvent, fencingLine, sortHistory } from '../crm-mon/fencing';
import { xml } from '../output';
import { EX, type Tool } from '../tool';
import { needFencer, tellFencer } from './fencer';

function recordsOf({ process }: Tool, node: string): FencingRecord[] {
  const { machine } = process;
  const all = hasPacemaker(machine) ? shownHistory(machine) : [];
  return sortHistory(all.filter((record) => node === '*' || record.target === node));
}

/** `--history`: what was done, all of it (`--verbose`) or a success; or it is forgotten, or gathered. */
export function history(tool: Tool): number {
  needFencer(tool);
  const { args } = tool;
  const node = args.value('history') ?? '*';
  const quiet = args.has('quiet');
  if (args.has('cleanup')) {
    tellFencer(tool, (world, machine) => forgetHistory(world, machine.name, node === '*' ? null : node));
    if (!quiet) tool.print(`cleaning up fencing-history for node ${node}\n`);
    return EX.ok;
  }
  const gathers = args.has('broadcast');
  if (gathers) {
    tellFencer(tool, (world, machine) => shareHistory(world, machine.name));
    if (!quiet) tool.print('gather fencing-history from all nodes\n');
  }
  // Who has it gathered isn't told what it is.
  const records = gathers ? [] : recordsOf(tool, node);
  const success = records.findLast((record) => record.state === 'success');
  const all = args.has('verbose') && !quiet;
  const shown = all ? records : success ? [success] : [];
  if (quiet) {
    for (const record of shown) tool.print(`${Math.floor(record.completedAt / 1000)}\n`);
    tool.print(`${counted(0, 'event')} found\n`);
    return EX.ok;
  }
  for (const record of shown) tool.print(`${fencingLine(record, records, { full: all, detail: true })}\n`);
  tool.print(`${counted(shown.length, 'event')} found\n`);
  if (tool.isXml)
    tool.elements.push(xml('list', { name: 'fencing history', count: String(shown.length) }, shown.map(fenceEvent)));
  return EX.ok;
}

/** `--last`: when a node was fenced last. */
export function last(tool: Tool): number {
  needFencer(tool);
  const given = tool.args.value('last') ?? '';
  const nodes = descendant(tool.readCib(), 'configuration', 'nodes')?.children ?? [];
  const node = tool.args.has('as-node-id')
    ? (nodes.find(({ attributes }) => attributes.id === given)?.attributes.uname ?? given)
    : given;
  const [latest] = recordsOf(tool, node).filter((record) => record.state === 'success');
  const when = latest ? ctime(latest.completedAt) : undefined;
  tool.item(when ? `Node ${given} last fenced at: ${when}` : `Node ${given} has never been fenced`, () =>
    xml('last-fenced', { target: given, when }),
  );
  return EX.ok;
}
