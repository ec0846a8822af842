import { readFileIfThere } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import type { ServiceBehaviour } from '../../../machine/service';
import { isAddress } from '../../../network/addresses';
import { connect } from '../../../network/reach';
import { resolveHost, reverseLookup } from '../../../network/resolve';
import { closeSockets, listen } from '../../../network/sockets';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Services } from '../../kit/family';
import { letters } from '../../kit/options';
import { refuse, tool } from '../../kit/refusal';

const UNIT = 'snmptrapd.service';
const PORT = 162;
const USAGE = 'USAGE: snmptrap -v 2c -c COMMUNITY AGENT uptime trapoid [OID TYPE VALUE]...';

function log(world: World, machine: Machine, message: string): void {
  logTo(world, machine, { identifier: 'snmptrapd', pid: machine.units[UNIT]?.mainPid ?? null, unit: UNIT, message });
}

const snmptrapd: ServiceBehaviour = {
  start(world, machine, pid) {
    const listens = listen(machine, {
      protocol: 'udp',
      address: '0.0.0.0',
      port: PORT,
      process: 'snmptrapd',
      pid,
      unit: UNIT,
    });
    log(
      world,
      machine,
      listens ? 'NET-SNMP version 5.9.1' : `couldn't open udp:${PORT} -- errno 98 ("Address already in use")`,
    );
    return listens ? { kind: 'starting', readyAfter: 60 } : { kind: 'failed', status: 1, after: 60 };
  },
  stop: () => 10,
  ended: (_world, machine) => closeSockets(machine, UNIT),
};

export const services: Services = { units: { [UNIT]: snmptrapd } };

function receive(world: World, machine: Machine, community: string, trap: string): void {
  const config = readFileIfThere(machine, '/etc/snmp/snmptrapd.conf') ?? '';
  const allowed = [...config.matchAll(/^\s*authCommunity\s+\S*log\S*\s+(\S+)/gim)].map(([, name]) => name);
  if (allowed.includes(community) || /^\s*disableAuthorization\s+yes/im.test(config)) log(world, machine, trap);
  else if (allowed.length === 0) log(world, machine, 'No access configuration - dropping trap.');
}

function bindings([oid, type, value, ...rest]: readonly string[]): string[] {
  if (oid === undefined) return [];
  if (value === undefined) refuse(`${oid}: Missing type/value for variable`);
  if (type !== 's' && type !== 'i') refuse(`${oid}: Bad variable type ("${type}")`);
  if (type === 'i' && !/^-?\d+$/.test(value)) refuse(`${oid}: Bad value notation (${value})`);
  return [`${oid} = ${type === 's' ? `STRING: "${value}"` : `INTEGER: ${value}`}`, ...bindings(rest)];
}

/** A trap is a datagram: its sender never hears whether it has arrived. */
export const snmptrap = tool(
  { options: letters('c:v:'), usage: `${USAGE}\n`, order: 'first' },
  async (process, given) => {
    const [agent, uptime, oid, ...variables] = given.operands;
    if (agent === undefined || oid === undefined || given.value('v') !== '2c') refuse(USAGE);
    const community = given.value('c') ?? refuse('No community name specified.');
    const [host = '', port = PORT] = agent.replace(/^udp:/, '').split(':');
    const address = isAddress(host) ? host : resolveHost(process.world, process.machineName, host)[0];
    if (address === undefined) refuse(`snmptrap: Unknown host (${agent})`);
    const ticks = Number(uptime) || Math.floor((process.world.now - process.machine.bootedAt) / 10);
    const facts = [
      `DISMAN-EVENT-MIB::sysUpTimeInstance = Timeticks: (${ticks})`,
      `SNMPv2-MIB::snmpTrapOID.0 = OID: ${oid}`,
      ...bindings(variables),
    ];
    const way = connect(process.world, process.machineName, address, Number(port), 'udp');
    if (way.kind !== 'connected' || Number(port) !== PORT) return;
    process.transact((world) => {
      const manager = world.machines[way.machine];
      if (manager?.units[UNIT]?.active !== 'active') return;
      const from = `${reverseLookup(world, manager.name, way.source) ?? '<UNKNOWN>'} [UDP: [${way.source}]->[${address}]:${PORT}]`;
      receive(world, manager, community, `${from}:\n${facts.join('\t')}`);
    });
  },
);
