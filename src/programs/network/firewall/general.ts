import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { bindInterface, findService } from '../../../network/firewall';
import type { ZoneFile } from '../../../network/firewall-files';
import { emptyZone } from '../../../network/firewall-zones';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { FirewallState, FirewallZone } from '../../../world/network';
import type { World } from '../../../world/world';
import type { ParsedArgs } from '../../kit/options';
import { MODIFIERS, needsPermanent, notRunning, printError, success, USAGE } from './answers';
import { ICMP_TYPES } from './change';
import { reloadFirewall } from './daemon';
import { create, fileOption } from './definitions';
import { writeDirectRules } from './direct-rules';
import { FirewallError } from './errors';
import { compare, describeService, describeZone, serviceNames } from './listing';
import {
  configurationProblem,
  ownServices,
  permanentZones,
  structuredCopy,
  writeDefaultZone,
  writeZone,
} from './permanent';
import { describePolicy, newPolicy, policiesOf } from './policies';
import { setOptions } from './sets';

/** The first action on the command line, and the configuration that it applies to. */
interface Request {
  readonly process: Process;
  readonly args: ParsedArgs;
  readonly key: string | undefined;
  readonly value: string;
  readonly machine: Machine;
  readonly state: FirewallState;
  readonly permanent: boolean;
  readonly zones: Record<string, FirewallZone>;
}

/** Runs an option that is not about a single zone. Returns null if none was given. */
export async function general(process: Process, args: ParsedArgs): Promise<number | null> {
  const { machine } = process;
  const state = machine.network.firewall;
  if (!state) return notRunning(process);
  const permanent = args.has('permanent');
  const zones = permanent ? mapZones(permanentZones(machine)) : state.zones;
  const first = args.given.find(({ key }) => !MODIFIERS.has(key));
  const request = { process, args, key: first?.key, value: first?.value ?? '', machine, state, permanent, zones };
  for (const handle of [daemonOption, zoneListOption, policyListOption, definitionOption]) {
    const status = await handle(request);
    if (status !== null) return status;
  }
  const done = setOptions(process, args, USAGE);
  if (done === null) return null;
  if (done.text === undefined) return success(process, args);
  await process.stdout.write(done.text);
  return done.status ?? 0;
}

async function print(process: Process, text: string): Promise<number> {
  await process.stdout.write(`${text}\n`);
  return 0;
}

/** Reloading, panic mode and the other settings of the whole daemon. */
async function daemonOption({ process, args, key, value, machine, state }: Request): Promise<number | null> {
  switch (key) {
    case 'reload':
    case 'complete-reload':
      refuseBroken(machine);
      process.transact(reloadFirewall);
      if (key === 'complete-reload')
        process.transact((world) => noticeNotSimulated(world, machine.name, 'cutting open connections in a reload'));
      await process.sleep(400);
      return success(process, args);
    case 'runtime-to-permanent':
      process.transact(runtimeToPermanent);
      return success(process, args);
    case 'check-config':
      refuseBroken(machine);
      return success(process, args);
    case 'panic-on':
    case 'panic-off': {
      const panic = key === 'panic-on';
      if (panic === (state.panic ?? false)) {
        throw panic
          ? new FirewallError('ALREADY_ENABLED', 'panic mode already enabled')
          : new FirewallError('NOT_ENABLED', 'panic mode is not enabled');
      }
      process.transact((_world, draft) => {
        if (draft.network.firewall) draft.network.firewall.panic = panic;
      });
      return success(process, args);
    }
    case 'query-panic':
      await process.stdout.write(state.panic ? 'yes\n' : 'no\n');
      return state.panic ? 0 : 1;
    case 'get-log-denied':
      return print(process, state.logDenied ?? 'off');
    case 'set-log-denied': {
      if (!['all', 'unicast', 'broadcast', 'multicast', 'off'].includes(value)) {
        throw new FirewallError(
          'INVALID_VALUE',
          `'${value}', choose from 'all','unicast','broadcast','multicast','off'`,
        );
      }
      if (value === (state.logDenied ?? 'off')) throw new FirewallError('ALREADY_SET', value);
      process.transact((_world, draft) => {
        if (draft.network.firewall) draft.network.firewall.logDenied = value;
      });
      if (value !== 'off') await process.stderr.write(`Warning: ${notSimulated('logging of denied packets')}\n`);
      return success(process, args);
    }
    case 'query-lockdown':
      await process.stdout.write('no\n');
      return 1;
    default:
      return null;
  }
}

/** The options that list zones, look them up or select the default zone. */
async function zoneListOption(request: Request): Promise<number | null> {
  const { process, args, key, value, machine, state, permanent, zones } = request;
  const names = Object.keys(zones).sort(compare);
  switch (key) {
    case 'get-default-zone':
      return print(process, state.defaultZone);
    case 'set-default-zone':
      return setDefaultZone(process, args, value);
    case 'get-zones':
      return print(process, names.join(' '));
    case 'get-active-zones': {
      let text = '';
      for (const name of names) {
        const zone = entryOf(zones, name);
        if (!zone || (zone.interfaces.length === 0 && zone.sources.length === 0)) continue;
        text += `${name}\n`;
        if (zone.interfaces.length > 0) text += `  interfaces: ${zone.interfaces.join(' ')}\n`;
        if (zone.sources.length > 0) text += `  sources: ${zone.sources.join(' ')}\n`;
      }
      await process.stdout.write(text);
      return 0;
    }
    case 'list-all-zones':
      await process.stdout.write(names.map((name) => zoneText(machine, name, zones, permanent)).join('\n'));
      return 0;
    case 'info-zone': {
      if (!entryOf(zones, value)) throw new FirewallError('INVALID_ZONE', value);
      await process.stdout.write(zoneText(machine, value, zones, permanent));
      return 0;
    }
    case 'get-zone-of-interface': {
      const zone = names.find((name) => entryOf(zones, name)?.interfaces.includes(value));
      if (zone !== undefined) return print(process, zone);
      await printError(process, 'no zone');
      return 2;
    }
    case 'get-zone-of-source': {
      const zone = names.find((name) => entryOf(zones, name)?.sources.includes(value));
      if (zone !== undefined) return print(process, zone);
      await printError(process, 'no zone');
      return 2;
    }
    default:
      return null;
  }
}

/** The options that list and describe policies. */
async function policyListOption({ process, key, value, machine, state, permanent }: Request): Promise<number | null> {
  switch (key) {
    case 'get-policies':
      return print(process, Object.keys(policiesOf(machine, permanent)).sort(compare).join(' '));
    case 'get-active-policies': {
      const active = Object.entries(state.policies ?? {}).filter(
        ([, { ingressZones, egressZones }]) => ingressZones.length > 0 && egressZones.length > 0,
      );
      const lines = active.map(
        ([name, { ingressZones, egressZones }]) =>
          `${name}\n  ingress-zones: ${ingressZones.join(' ')}\n  egress-zones: ${egressZones.join(' ')}\n`,
      );
      await process.stdout.write(lines.join(''));
      return 0;
    }
    case 'list-all-policies': {
      const policies = Object.entries(policiesOf(machine, permanent)).sort(([a], [b]) => compare(a, b));
      await process.stdout.write(policies.map(([name, policy]) => `${describePolicy(name, policy)}\n`).join(''));
      return 0;
    }
    case 'info-policy': {
      const policy = entryOf(policiesOf(machine, permanent), value);
      if (!policy) throw new FirewallError('INVALID_POLICY', value);
      await process.stdout.write(describePolicy(value, policy));
      return 0;
    }
    default:
      return null;
  }
}

/** The options that describe services and ICMP types, and that create, delete or locate definition files. */
async function definitionOption(request: Request): Promise<number | null> {
  const { process, args, key, value, machine, state, permanent } = request;
  switch (key) {
    case 'get-services':
      return print(process, serviceNames(permanent ? ownServices(machine) : (state.services ?? {})).join(' '));
    case 'get-icmptypes':
      return print(process, ICMP_TYPES.join(' '));
    case 'info-icmptype': {
      if (!ICMP_TYPES.includes(value)) throw new FirewallError('INVALID_ICMPTYPE', value);
      return print(process, `${value}\n  destination: ipv4 ipv6`);
    }
    case 'info-service': {
      const own = permanent ? entryOf(ownServices(machine), value) : undefined;
      const service = own ?? findService(permanent ? null : state, value);
      if (!service) throw new FirewallError('INVALID_SERVICE', value);
      await process.stdout.write(describeService(value, service));
      return 0;
    }
    case 'new-zone':
    case 'new-service':
      return create(process, args, key, value);
    case 'new-policy':
      needsPermanent(args);
      newPolicy(process, value);
      return success(process, args);
    case 'delete-zone':
    case 'delete-service':
    case 'delete-policy':
    case 'path-zone':
    case 'path-service':
      return fileOption(process, args, key, value);
    default:
      return null;
  }
}

/** Throws if a configuration file is invalid, so that a reload fails and the running rules are kept. */
function refuseBroken(machine: Machine): void {
  const problem = configurationProblem(machine);
  if (problem) throw problem;
}

function mapZones(files: Record<string, ZoneFile>): Record<string, FirewallZone> {
  return Object.fromEntries(Object.entries(files).map(([name, file]) => [name, file.zone]));
}

function zoneText(machine: Machine, name: string, zones: Record<string, FirewallZone>, permanent: boolean): string {
  const zone = entryOf(zones, name) ?? emptyZone();
  const running = permanent ? entryOf(machine.network.firewall?.zones, name) : zone;
  const active = running !== undefined && (running.interfaces.length > 0 || running.sources.length > 0);
  return describeZone(name, zone, active);
}

async function setDefaultZone(process: Process, args: ParsedArgs, name: string): Promise<number> {
  const state = process.machine.network.firewall;
  if (!state || !entryOf(state.zones, name)) throw new FirewallError('INVALID_ZONE', name);
  if (state.defaultZone === name) {
    await process.stderr.write(`Warning: ZONE_ALREADY_SET: ${name}\n`);
    return success(process, args);
  }
  process.transact((world, machine) => {
    const draft = machine.network.firewall;
    if (!draft) return;
    const moved = [...(entryOf(draft.zones, draft.defaultZone)?.interfaces ?? [])];
    draft.defaultZone = name;
    for (const device of moved) bindInterface(machine, device, name);
    writeDefaultZone(world, machine, name);
  });
  return success(process, args);
}

/** Writes every zone whose rules in memory differ from its file. Interfaces that NetworkManager holds stay out. */
function runtimeToPermanent(world: World, machine: Machine): void {
  const state = machine.network.firewall;
  if (!state) return;
  writeDirectRules(world, machine, state.direct ?? []);
  const files = permanentZones(machine);
  for (const name of Object.keys(state.zones)) {
    const running = entryOf(state.zones, name);
    const file = entryOf(files, name) ?? { zone: emptyZone(), short: '', description: '' };
    if (!running) continue;
    const managed = Object.keys(machine.network.activeConnections);
    const zone = structuredCopy(running);
    zone.interfaces = zone.interfaces.filter((device) => !managed.includes(device));
    if (JSON.stringify(sortedZone(zone)) === JSON.stringify(sortedZone(file.zone))) continue;
    writeZone(world, machine, name, { ...file, zone });
  }
}

function sortedZone(zone: FirewallZone): unknown {
  const sorted = (list: readonly string[] | undefined) => [...(list ?? [])].sort(compare);
  return [
    zone.target,
    sorted(zone.interfaces),
    sorted(zone.sources),
    sorted(zone.services),
    sorted(zone.ports),
    sorted(zone.richRules),
    zone.masquerade,
    zone.forward ?? false,
    sorted(zone.protocols),
    sorted(zone.sourcePorts),
    sorted(zone.forwardPorts),
    sorted(zone.icmpBlocks),
    zone.icmpBlockInversion ?? false,
  ];
}
