import { notSimulated } from '../../../kernel/support';
import { contextOf } from '../../../machine/selinux/policy';
import { LOCAL_PORTS, localPorts, POLICY_PORTS, type PortLabel } from '../../../machine/selinux/ports';
import type { Process } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import type { ParsedArgs } from '../../kit/options';
import { storeFile } from '../../kit/store-file';

const USAGE =
  'usage: semanage port ( ( --add | --modify ) -t TYPE -p PROTOCOL PORT | --delete -p PROTOCOL PORT | --list [-C] )';
const PORT_MAX = 65_535;

type Action = 'add' | 'modify' | 'delete';

const columns = (type: string, protocol: string) => `${type.padEnd(30)} ${protocol.padEnd(8)}`;

async function list({ machine, stdout }: Process, isLocal: boolean): Promise<number> {
  const labels = [...localPorts(machine).reverse(), ...(isLocal ? [] : POLICY_PORTS)];
  const rows = [...Map.groupBy(labels, ({ type, protocol }) => columns(type, protocol))].map(
    ([start, alike]) => `${start} ${alike.map(({ range }) => range).join(', ')}\n`,
  );

  if (rows.length > 0)
    await stdout.write(`${columns('SELinux Port Type', 'Proto')} Port Number\n\n${rows.sort().join('')}`);
  return 0;
}

async function change(process: Process, action: Action, label: PortLabel): Promise<number> {
  const { type, protocol, range } = label;
  const invalid = (text: string) => failWith(process, `ValueError: ${text}`);
  if (!/^(tcp|udp|dccp|sctp)$/.test(protocol)) return invalid('Protocol has to be one of udp, tcp, dccp or sctp');
  if (!/^\d+(-\d+)?$/.test(range) || range.split('-').some((end) => Number(end) > PORT_MAX))
    return invalid('Invalid Port');

  if (action !== 'delete' && !POLICY_PORTS.some((each) => each.type === type))
    return type.endsWith('_port_t')
      ? failWith(process, `semanage: ${notSimulated(`the type ${type}`)}`)
      : invalid(`Type ${type} is invalid, must be a port type`);

  const isSame = (other: PortLabel) => other.protocol === protocol && other.range === range;
  const local = localPorts(process.machine);
  const isDefined = [...local, ...POLICY_PORTS].some(isSame);
  const name = `Port ${protocol}/${range}`;
  if (action === 'add' && isDefined) return invalid(`${name} already defined`);
  if (action !== 'add' && !isDefined) return invalid(`${name} is not defined`);
  if (action === 'delete' && !local.some(isSame)) return invalid(`${name} is defined in policy, cannot be deleted`);

  const labels = [...local.filter((each) => !isSame(each)), ...(action === 'delete' ? [] : [label])];
  const text = labels.map((each) => `portcon ${each.protocol} ${each.range} ${contextOf(each.type)}\n`).join('');
  storeFile(process, LOCAL_PORTS, text, { makeParents: true });
  return 0;
}

/** `semanage port`: this machine's own labels for ports. */
export function port(process: Process, given: ParsedArgs): Promise<number> {
  if (given.has('list')) return list(process, given.has('locallist'));

  const action = (['add', 'modify', 'delete'] as const).find((each) => given.has(each));
  const range = given.operands[1];
  const protocol = given.value('proto');
  const type = given.value('type') ?? '';
  if (!action || !range || !protocol || (action !== 'delete' && !type)) return failWith(process, USAGE, 2);

  return change(process, action, { type, protocol, range });
}
