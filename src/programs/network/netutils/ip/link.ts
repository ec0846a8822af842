import { kindOf } from '../../../../machine/masters';
import { findInterface, hasCarrier, interfacesOf, LOOPBACK } from '../../../../network/interfaces';
import type { Process } from '../../../../shell/process';
import type { Nic } from '../../../../world/network';
import type { Verbs } from '../../../kit/verbs';
import { interfaceIndex } from '../manager/devices';
import { add, remove, set } from './link-change';
import { type IpCommand, IpError, joinLines, jsonText, paint, type Style, usage, WRONG } from './style';

/** All interfaces in the order of their numbers. */
export function allInterfaces(process: Process): Nic[] {
  return [LOOPBACK, ...interfacesOf(process.world, process.machine)];
}

/** Number of an interface: NICs first, then bridges. */
export function indexOf(process: Process, nic: Nic): number {
  const known = interfaceIndex(process.machine, nic.name);
  const bridges = interfacesOf(process.world, process.machine).slice(process.machine.network.nics.length);
  const at = bridges.findIndex((bridge) => bridge.name === nic.name);
  return at < 0 ? known : process.machine.network.nics.length + 2 + at;
}

/** A bridge of libvirt's has a carrier while a guest is connected to it. */
function showsCarrier({ world, machine }: Process, nic: Nic): boolean {
  if (nic.kind === 'bridge' && machine.network.guests?.some(({ device }) => device === nic.name)) return true;
  if (machine.network.nics.some(({ name }) => name === nic.name)) return hasCarrier(world, nic);
  return Object.values(world.machines).some(
    ({ power, network }) => power !== 'off' && network.nics.some((port) => port.network === nic.network),
  );
}

export function flagsOf(process: Process, nic: Nic): string[] {
  if (nic === LOOPBACK) return ['LOOPBACK', 'UP', 'LOWER_UP'];
  const flags = ['BROADCAST', 'MULTICAST'];
  if (nic.bond) flags.push('MASTER');
  if (process.machine.network.nics.some(({ name, bond }) => bond && name === nic.port?.master)) flags.push('SLAVE');
  if (!nic.up) return flags;
  flags.push('UP');
  if (showsCarrier(process, nic)) flags.push('LOWER_UP');
  else flags.unshift('NO-CARRIER');
  return flags;
}

export function stateOf(process: Process, nic: Nic): string {
  if (nic === LOOPBACK) return 'UNKNOWN';
  return nic.up && showsCarrier(process, nic) ? 'UP' : 'DOWN';
}

function queueing(process: Process, nic: Nic): string {
  if (nic === LOOPBACK) return 'noqueue';
  const real = process.machine.network.nics.some((own) => own.name === nic.name);
  if (!real || nic.dummy || process.machine.virtualization === 'container') return 'noqueue';
  return 'fq_codel';
}

/** Containers' interfaces are one end of a pair and say so. */
export function shownName(process: Process, nic: Nic): string {
  const real = process.machine.network.nics.some((own) => own.name === nic.name);
  if (process.machine.virtualization !== 'container' || !real) return nic.name;
  return `${nic.name}@if${indexOf(process, nic) + 5}`;
}

/** The first two lines of an interface. */
export function headLines(process: Process, style: Style, nic: Nic, withMode: boolean): string[] {
  const state = stateOf(process, nic);
  const shown = state === 'UP' ? paint(style, 'up', 'UP') : state === 'DOWN' ? paint(style, 'down', 'DOWN') : state;
  const stateText = style.color && state !== 'UNKNOWN' ? shown.replace(state, `${state} `) : `${shown} `;
  const name = style.color ? paint(style, 'name', `${shownName(process, nic)}: `) : `${shownName(process, nic)}: `;
  const mode = withMode ? 'mode DEFAULT ' : '';
  const first =
    `${indexOf(process, nic)}: ${name}<${flagsOf(process, nic).join(',')}> mtu ${nic.mtu} ` +
    `qdisc ${queueing(process, nic)} ${nic.port ? `master ${nic.port.master} ` : ''}state ${stateText}${mode}group default qlen 1000`;
  const kind = nic === LOOPBACK ? 'loopback' : 'ether';
  const everybody = nic === LOOPBACK ? '00:00:00:00:00:00' : 'ff:ff:ff:ff:ff:ff';
  const pair = shownName(process, nic) === nic.name ? '' : ' link-netnsid 0';
  const second = `    link/${kind} ${paint(style, 'mac', nic.mac)} brd ${paint(style, 'mac', everybody)}${pair}`;
  return [first, second];
}

const USAGE = `Usage: ip link set { DEVICE | dev DEVICE | group DEVGROUP }
\t\t[ { up | down } ]
\t\t[ mtu MTU ]
\t\t[ master DEVICE ] [ nomaster ]

\tip link add [ name ] NAME type { bond | bridge | dummy } [ ARGS ]
\tip link delete DEVICE

\tip link show [ DEVICE | group GROUP ] [up]
`;

/** Interfaces that a selection such as `dev eth1 up` names. */
export function select(process: Process, args: readonly string[]): Nic[] {
  let nics = allInterfaces(process);
  const queue = [...args];
  while (queue.length > 0) {
    const word = queue.shift() ?? '';
    if (word === 'up') nics = nics.filter((nic) => nic.up);
    else if (word === 'master') {
      const master = queue.shift();
      nics = nics.filter(({ port }) => port?.master === master);
    } else if (word === 'type') {
      const type = queue.shift();
      const own = process.machine.network.nics;
      const typesOf = (nic: Nic) => [
        own.includes(nic) ? kindOf(nic) : 'bridge',
        `${own.find(({ name }) => name === nic.port?.master)?.kind}_slave`,
      ];
      nics = nics.filter((nic) => nic !== LOOPBACK && typesOf(nic).includes(type ?? ''));
    } else if (word === 'group') queue.shift();
    else {
      const name = word === 'dev' ? queue.shift() : word;
      if (name === undefined) throw new IpError('Command line is not complete. Try option "help"', 255);
      const nic = findInterface(process.world, process.machine, name);
      if (!nic) throw new IpError(`Device "${name}" does not exist.`, WRONG);
      nics = nics.filter((candidate) => candidate.name === nic.name);
    }
  }
  return nics;
}

async function show(process: Process, args: readonly string[], style: Style): Promise<number> {
  const nics = select(process, args);
  if (style.json) {
    await process.stdout.write(
      jsonText(
        style,
        nics.map((nic) => jsonHead(process, nic, true)),
      ),
    );
    return 0;
  }
  for (const nic of nics) {
    if (style.brief) {
      const state = stateOf(process, nic).padEnd(14);
      await process.stdout.write(
        `${shownName(process, nic).padEnd(16)} ${state} ${nic.mac} <${flagsOf(process, nic).join(',')}> \n`,
      );
    } else {
      await process.stdout.write(joinLines(style, headLines(process, style, nic, true)));
    }
  }
  return 0;
}

/** What `-j` gives of an interface. */
export function jsonHead(process: Process, nic: Nic, withMode: boolean): Record<string, unknown> {
  return {
    ifindex: indexOf(process, nic),
    ifname: nic.name,
    flags: flagsOf(process, nic),
    mtu: nic.mtu,
    qdisc: queueing(process, nic),
    operstate: stateOf(process, nic),
    ...(withMode ? { linkmode: 'DEFAULT' } : {}),
    group: 'default',
    txqlen: 1000,
    link_type: nic === LOOPBACK ? 'loopback' : 'ether',
    address: nic.mac,
    broadcast: nic === LOOPBACK ? '00:00:00:00:00:00' : 'ff:ff:ff:ff:ff:ff',
  };
}

/** `ip link …` */
export const link: Verbs<IpCommand> = { show, list: show, set, help: usage(USAGE), add, delete: remove };
