import { recover } from '../../../kernel/expected-errors';
import { entryOf, setEntry } from '../../../kernel/records';
import { profileOf } from '../../../machine/distribution/profile';
import { listDirectory, lookup, readFileIfThere, writeFile } from '../../../machine/files';
import {
  formatPolicy,
  formatService,
  formatZone,
  type PolicyFile,
  type ZoneFile,
} from '../../../network/firewall-files';
import { PACKAGED_SERVICES } from '../../../network/firewall-services';
import { packagedPolicies, packagedZones } from '../../../network/firewall-zones';
import type { Machine } from '../../../world/machine';
import type { FirewallService, FirewallSet, FirewallState } from '../../../world/network';
import type { World } from '../../../world/world';
import { readPolicy, readService, readSet, readZone } from './definition';
import { FirewallError } from './errors';

export const CONFIG_DIRECTORY = '/etc/firewalld';
const PACKAGED_DIRECTORY = '/usr/lib/firewalld';
const CONFIG_FILE = `${CONFIG_DIRECTORY}/firewalld.conf`;

function filesIn(
  machine: Machine,
  directory: string,
  except?: { has(name: string): boolean },
): { name: string; content: string }[] {
  const inode = lookup(machine, directory);
  if (inode?.kind !== 'directory') return [];
  return listDirectory(machine, directory)
    .filter((name) => name.endsWith('.xml') && !except?.has(name.slice(0, -4)))
    .map((name) => ({ name: name.slice(0, -4), content: readFileIfThere(machine, `${directory}/${name}`) ?? '' }));
}

/** What a file says; undefined when firewalld can't read it. */
function unlessRefused<T>(read: (text: string) => T, text: string): T | undefined {
  return recover(FirewallError, undefined, () => read(text));
}

/** The permanent zones: the administrator's files before the packaged ones. */
export function permanentZones(
  machine: Machine,
  directories: readonly string[] = [PACKAGED_DIRECTORY, CONFIG_DIRECTORY],
): Record<string, ZoneFile> {
  const zones = packagedZones(profileOf(machine).firewalld.extraServices);
  for (const directory of directories) {
    for (const { name, content } of filesIn(machine, `${directory}/zones`)) {
      const file = unlessRefused(readZone, content);
      if (file) setEntry(zones, name, file);
    }
  }
  return Object.fromEntries(Object.entries(zones).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Services that the administrator has defined, or that other packages bring along. */
export function ownServices(machine: Machine): Record<string, FirewallService> {
  const services: Record<string, FirewallService> = {};
  for (const { name, content } of filesIn(machine, `${PACKAGED_DIRECTORY}/services`, PACKAGED_SERVICES)) {
    const service = unlessRefused(readService, content);
    if (service) setEntry(services, name, service);
  }
  for (const { name, content } of filesIn(machine, `${CONFIG_DIRECTORY}/services`)) {
    const service = unlessRefused(readService, content);
    if (service) setEntry(services, name, service);
  }
  return services;
}

/** The permanent policies: the administrator's files before the packaged ones. */
export function permanentPolicies(machine: Machine): Record<string, PolicyFile> {
  const policies = packagedPolicies();
  for (const { name, content } of filesIn(machine, `${CONFIG_DIRECTORY}/policies`)) {
    const file = unlessRefused(readPolicy, content);
    if (file) setEntry(policies, name, file);
  }
  return policies;
}

/** The permanent sets of addresses. */
export function permanentSets(machine: Machine): Record<string, FirewallSet> {
  const sets: Record<string, FirewallSet> = {};
  for (const { name, content } of filesIn(machine, `${CONFIG_DIRECTORY}/ipsets`)) {
    const set = unlessRefused(readSet, content);
    if (set) setEntry(sets, name, set);
  }
  return sets;
}

/** What firewalld complains of first in the administrator's files. */
export function configurationProblem(machine: Machine): FirewallError | null {
  try {
    for (const { content } of filesIn(machine, `${CONFIG_DIRECTORY}/services`)) readService(content);
    for (const { content } of filesIn(machine, `${CONFIG_DIRECTORY}/zones`)) readZone(content);
  } catch (error) {
    if (error instanceof FirewallError) return error;
    throw error;
  }
  return null;
}

export function permanentDefaultZone(machine: Machine): string {
  return /^\s*DefaultZone\s*=\s*(\S+)/m.exec(readFileIfThere(machine, CONFIG_FILE) ?? '')?.[1] ?? 'public';
}

/** What firewalld has in memory after it has read its files. */
export function loadState(machine: Machine): FirewallState {
  const zones = runtimeZones(permanentZones(machine));
  const wanted = permanentDefaultZone(machine);
  return {
    defaultZone: entryOf(zones, wanted) ? wanted : 'public',
    zones,
    services: ownServices(machine),
    ipsets: permanentSets(machine),
    policies: Object.fromEntries(Object.entries(permanentPolicies(machine)).map(([name, file]) => [name, file.policy])),
  };
}

/** What it falls back to when it can't start with the administrator's files: the packaged configuration alone. */
export function stockState(machine: Machine): FirewallState {
  return { defaultZone: 'public', zones: runtimeZones(permanentZones(machine, [PACKAGED_DIRECTORY])), failed: true };
}

function runtimeZones(files: Record<string, ZoneFile>): FirewallState['zones'] {
  return Object.fromEntries(Object.entries(files).map(([name, file]) => [name, structuredCopy(file.zone)]));
}

/** A copy of plain data that shares nothing with its origin. */
export function structuredCopy<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}

/** Writes a zone's permanent file and keeps the one before as `.old`. */
export function writeZone(world: World, machine: Machine, name: string, file: ZoneFile): void {
  const path = `${CONFIG_DIRECTORY}/zones/${name}.xml`;
  const time = world.epoch + world.now;
  const before = readFileIfThere(machine, path);
  const content = formatZone(file);
  if (before !== undefined) writeFile(machine, `${path}.old`, before, { time, makeParents: true });
  writeFile(machine, path, content, { time, makeParents: true });
}

export function writePolicy(world: World, machine: Machine, name: string, file: PolicyFile): void {
  const path = `${CONFIG_DIRECTORY}/policies/${name}.xml`;
  writeFile(machine, path, formatPolicy(file), { time: world.epoch + world.now, makeParents: true });
}

export function writeService(world: World, machine: Machine, name: string, service: FirewallService): void {
  const path = `${CONFIG_DIRECTORY}/services/${name}.xml`;
  writeFile(machine, path, formatService(service), { time: world.epoch + world.now, makeParents: true });
}

export function writeDefaultZone(world: World, machine: Machine, name: string): void {
  const before = readFileIfThere(machine, CONFIG_FILE) ?? '';
  const line = `DefaultZone=${name}`;
  const content = /^\s*DefaultZone\s*=.*$/m.test(before)
    ? before.replace(/^\s*DefaultZone\s*=.*$/m, line)
    : `${before}${line}\n`;
  writeFile(machine, CONFIG_FILE, content, { time: world.epoch + world.now, makeParents: true });
}
