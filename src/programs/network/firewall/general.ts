import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { bindInterface, findService } from '../../../network/firewall';
import type { ZoneFile } from '../../../network/firewall-files';
import { emptyZone } from '../../../network/firewall-zones';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { FirewallZone } from '../../../world/network';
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

/** Options that aren't about one zone. Null: none of them was given. */
export async function general(process: Process, args: ParsedArgs): Promise<number | null> {
  const permanent = args.has('permanent');
  const { machine } = process;
  const print = async (text: string) => {
    await process.stdout.write(`${text}\n`);
    return 0;
  };
  const state = machine.network.firewall;
  if (!state) return notRunning(process);
  const zones = permanent ? mapZones(permanentZones(machine)) : state.zones;
  const names = Object.keys(zones).sort(compare);
  const first = args.given.find(({ key }) => !MODIFIERS.has(key));
  switch (first?.key) {
    case 'reload':
    case 'complete-reload':
      refuseBroken(machine);
      process.transact(reloadFirewall);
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
      const panic = first.key === 'panic-on';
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
    case 'get-default-zone':
      return print(state.defaultZone);
    case 'set-default-zone':
      return setDefaultZone(process, args, first.value ?? '');
    case 'get-zones':
      return print(names.join(' '));
    case 'get-services':
      return print(serviceNames(permanent ? ownServices(machine) : (state.services ?? {})).join(' '));
    case 'get-icmptypes':
      return print(ICMP_TYPES.join(' '));
    case 'get-log-denied':
      return print(state.logDenied ?? 'off');
    case 'set-log-denied': {
      const value = first.value ?? '';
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
    case 'get-policies':
      return print(Object.keys(policiesOf(machine, permanent)).sort(compare).join(' '));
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
      const policy = entryOf(policiesOf(machine, permanent), first.value ?? '');
      if (!policy) throw new FirewallError('INVALID_POLICY', first.value ?? '');
      await process.stdout.write(describePolicy(first.value ?? '', policy));
      return 0;
    }
    case 'info-icmptype': {
      const name = first.value ?? '';
      if (!ICMP_TYPES.includes(name)) throw new FirewallError('INVALID_ICMPTYPE', name);
      return print(`${name}\n  destination: ipv4 ipv6`);
    }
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
      const name = first.value ?? '';
      if (!entryOf(zones, name)) throw new FirewallError('INVALID_ZONE', name);
      await process.stdout.write(zoneText(machine, name, zones, permanent));
      return 0;
    }
    case 'info-service': {
      const name = first.value ?? '';
      const own = permanent ? entryOf(ownServices(machine), name) : undefined;
      const service = own ?? findService(permanent ? null : state, name);
      if (!service) throw new FirewallError('INVALID_SERVICE', name);
      await process.stdout.write(describeService(name, service));
      return 0;
    }
    case 'get-zone-of-interface': {
      const zone = names.find((name) => entryOf(zones, name)?.interfaces.includes(first.value ?? ''));
      if (zone !== undefined) return print(zone);
      await printError(process, 'no zone');
      return 2;
    }
    case 'get-zone-of-source': {
      const zone = names.find((name) => entryOf(zones, name)?.sources.includes(first.value ?? ''));
      if (zone !== undefined) return print(zone);
      await printError(process, 'no zone');
      return 2;
    }
    case 'new-zone':
    case 'new-service':
      return create(process, args, first.key, first.value ?? '');
    case 'new-policy':
      needsPermanent(args);
      newPolicy(process, first.value ?? '');
      return success(process, args);
    case 'delete-zone':
    case 'delete-service':
    case 'delete-policy':
    case 'path-zone':
    case 'path-service':
      return fileOption(process, args, first.key, first.value ?? '');
    default: {
      const done = setOptions(process, args, USAGE);
      if (done === null) return null;
      if (done.text === undefined) return success(process, args);
      await process.stdout.write(done.text);
      return done.status ?? 0;
    }
  }
}

/** Files that can't be read stop a reload: what is in force stays. */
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
