/** Paths to a machine's power: through a BMC, a PDU or its hypervisor. */

import { effectivePlugs } from '../../../agents/stonith/plugs';
import { describeStop } from '../../../analysis/refusals/describe';
import { hypervisorOf } from '../../../machine/domain';
import { powerCordsOf } from '../../../network/rack';
import { resolveHost } from '../../../network/resolve';
import { routeTo } from '../../../network/routes';
import { agentAction } from '../../../pacemaker/fencer/limits';
import { watchdogUse } from '../../../pacemaker/fencer/watchdog';
import type { PacemakerMachine } from '../../../pacemaker/peers';
import { READING_LEVELS } from '../../../programs/virt/ipmi/session-options';
import type { World } from '../../../world/world';
import type { HopKind, PathHop, PathProblem } from './path-view';
import type { Probe } from './probe';
import { type Medium, optionOf, plugIn, type Route, refusal, silentFault, weakness } from './route';
import type { Target, Way } from './ways';

const hostOf = (route: Route) => optionOf(route, 'ip', 'ipaddr');

const addressOf = (route: Route): string | undefined =>
  resolveHost(route.world, route.from.name, hostOf(route) ?? '')[0];

/** The network, the device's address and the login. */
function remoteHops(route: Route, kind: HopKind): PathHop[] {
  const address = addressOf(route);
  const network = address && routeTo(route.world, route.from, address)?.nic.network;
  const port = optionOf(route, 'ipport');
  return [
    { kind: 'network', code: network || undefined },
    // The topology labels a PDU with its address.
    { kind, code: (kind === 'pdu' && address) || hostOf(route), text: port && route.t.port(port) },
    { kind: 'login', code: optionOf(route, 'username', 'login') },
  ];
}

const placesOf = (endpoint: HopKind): Medium['places'] => ({
  name: endpoint,
  address: endpoint,
  listener: endpoint,
  'host-key': 'login',
  account: 'login',
  password: 'login',
  guest: 'plug',
  outlet: 'outlet',
  power: 'machine',
});

/** The machines that lost their power while the agent ran. */
const switchedOff = ({ before, after }: Probe): string[] =>
  after.history.flatMap(({ id, kind, machine }) => (id >= before.sequence && kind === 'power.off' && machine) || []);

function victim({ target }: Route, probe: Probe): string | undefined {
  const hit = switchedOff(probe);
  return hit.find((name) => name !== target.machine.name) ?? hit[0] ?? probe.leadsTo;
}

const doesNothing = ({ t, device, target }: Route): PathProblem =>
  silentFault('device', t.problems.doesNothing(target.machine.name, agentAction(device, 'reboot', undefined)));

/** Beside other devices in a level, one that switches nothing may be a mere condition. */
function idleness(route: Route, probe: Probe): PathProblem | undefined {
  const wasOff = probe.before.machines[route.target.machine.name]?.power === 'off';
  return wasOff || switchedOff(probe).length > 0 || route.level.length > 1 ? undefined : doesNothing(route);
}

const isBmcAgent = (agent: string): boolean => /^fence_(ipmilan(plus)?|ilo[345]|idrac|imm)$/.test(agent);

/** A level fails with any one of its devices. */
function needsNoBmc({ ways }: Target, way: Way): boolean {
  const level = way.level === undefined ? [way] : ways.filter((each) => each.level === way.level);
  return (
    way.level !== 'none' && level.every(({ device, obstacle }) => device && !obstacle && !isBmcAgent(device.agent))
  );
}

const bmc: Medium = {
  hops: (route) => remoteHops(route, 'bmc'),
  places: placesOf('bmc'),
  // The agent ignores the refusal and polls the power until its time is up, so its last attempt shows nothing wrong.
  rootCause(route) {
    const { world, from, t } = route;
    if (!READING_LEVELS.includes(optionOf(route, 'privlvl')?.toLowerCase() ?? '')) return undefined;

    const stop = { reason: 'account.bmc-privilege', machine: '', subject: '', detail: hostOf(route) ?? '' } as const;
    return refusal('login', describeStop(world, from.name, stop).text[t.language]);
  },
  victim,
  flaw(route, probe) {
    const { world, target, t } = route;
    const { name } = target.machine;
    const sharesPower = world.rack?.bmcs.some(({ address }) => address === addressOf(route));
    const { obstacle } = watchdogUse(world, target.site.machine as PacemakerMachine, target.node);
    const hasFallback = !obstacle || target.ways.some((way) => needsNoBmc(target, way));
    return (
      idleness(route, probe) ??
      (sharesPower && !hasFallback ? weakness('bmc', t.problems.sharesPower(name)) : undefined)
    );
  },
};

/** A loaded world shares equal objects, so only its PDU and its number tell one outlet from another. */
const outletsIn = ({ rack }: World) =>
  (rack?.pdus ?? []).flatMap(({ address, outlets }) =>
    outlets.map((outlet, at) => ({ ...outlet, address, number: at + 1 })),
  );

type Outlet = ReturnType<typeof outletsIn>[number];

function isSwitchedBy(route: Route, { address, number, machine }: Outlet): boolean {
  const { world, device } = route;
  const given = plugIn(route)?.split(optionOf(route, 'plug_separator') || ',') ?? [];
  const plugs = effectivePlugs(device.agent, given);

  // Of the outlets that share a name, the agent finds only one.
  const named = outletsIn(world).find((each) => each.address === address && each.machine === machine);
  const isNamed = device.agent.endsWith('_snmp') && plugs.includes(machine) && named?.number === number;
  return address === addressOf(route) && (isNamed || plugs.map(Number).includes(number));
}

const outletsOf = (route: Route): Outlet[] => outletsIn(route.world).filter((outlet) => isSwitchedBy(route, outlet));

const pdu: Medium = {
  hops: (route) => [...remoteHops(route, 'pdu'), { kind: 'outlet', code: plugIn(route) }],
  places: placesOf('pdu'),
  victim(route) {
    const fed = outletsOf(route).flatMap(({ machine }) => machine || []);
    return fed.find((name) => name !== route.target.machine.name) ?? fed[0];
  },
  flaw(route, { before, after }) {
    const { world, target, level, t } = route;
    const { name } = target.machine;
    if (before.rack === after.rack && outletsOf(route).some(({ on }) => on)) return doesNothing(route);

    const unused = outletsOf(route).find(({ machine }) => !machine);
    if (unused && !outletsOf(route).some(({ machine }) => machine))
      return silentFault('outlet', t.problems.unusedOutlet(unused.number, name));

    // A level whose other device is wrong has its fault there.
    const routes = level.map((device) => ({ ...route, device }));
    if (routes.some((each) => !outletsOf(each).some(({ machine }) => machine === name))) return undefined;
    const pulled = powerCordsOf(world, name).flatMap((cord) => (cord.isPulled ? cord.pdu : []));
    const feeding = outletsIn(world).find(
      (outlet) =>
        outlet.machine === name &&
        outlet.on &&
        !pulled.includes(outlet.address) &&
        !routes.some((each) => isSwitchedBy(each, outlet)),
    );
    if (!feeding) return undefined;
    if (feeding.address === addressOf(route))
      return silentFault('outlet', t.problems.secondOutlet(name, feeding.number));

    const twins = routes.filter((each) => addressOf(each) === addressOf(route)).map(({ device }) => device.id);
    return twins.length > 1
      ? silentFault('pdu', t.problems.samePdu(twins.join(', '), name, feeding.address))
      : silentFault('machine', t.problems.secondSupply(name, feeding.address));
  },
};

const virsh: Medium = {
  hops: (route) => [...remoteHops(route, 'hypervisor'), { kind: 'plug', code: plugIn(route) }],
  places: placesOf('hypervisor'),
  victim,
  flaw(route, probe) {
    const plug = plugIn(route) ?? '';
    // With missing_as_off, a guest that doesn't exist counts as switched off.
    if (!probe.leadsTo && optionOf(route, 'missing_as_off'))
      return silentFault('plug', route.t.problems.noSuchGuest(plug));
    return idleness(route, probe);
  },
};

const vcenter: Medium = {
  hops: (route) => [...remoteHops(route, 'vcenter'), { kind: 'plug', code: plugIn(route) }],
  places: placesOf('vcenter'),
  victim,
  flaw: idleness,
};

const xvm: Medium = {
  hops: (route) => [
    { kind: 'network', code: optionOf(route, 'multicast_address') ?? '225.0.0.12', text: route.t.multicast },
    { kind: 'hypervisor', code: hypervisorOf(route.world)?.name, text: 'fence_virtd' },
    { kind: 'login', code: (optionOf(route, 'key_file') ?? 'fence_xvm.key').replace(/.*\//, '') },
    { kind: 'plug', code: optionOf(route, 'plug', 'port', 'domain') },
  ],
  places: placesOf('hypervisor'),
  victim,
  flaw: idleness,
};

/** Of any other agent, only the address is known. */
const other: Medium = {
  hops: (route) => (hostOf(route) === undefined ? [] : remoteHops(route, 'address')),
  places: placesOf('address'),
  victim,
  flaw: idleness,
};

export function powerMedium(agent: string): Medium {
  if (isBmcAgent(agent)) return bmc;
  if (/^fence_(apc|apc_snmp|tripplite_snmp)$/.test(agent)) return pdu;
  if (/^fence_vmware_(rest|soap)$/.test(agent)) return vcenter;
  if (agent === 'fence_virsh' || agent === 'fence_vbox') return virsh;
  return agent === 'fence_xvm' || agent === 'fence_virt' ? xvm : other;
}
