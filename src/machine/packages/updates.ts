/**
 * The later builds that the course's 2025 edition uses. The first edition's slides need the catalogue's, so dnf installs
 * one of these only if it is asked for by its version.
 */
import { entryOf } from '../../kernel/records';
import { versionsOf } from '../../kernel/tool-set';
import type { Machine } from '../../world/machine';
import type { ToolSetName } from '../../world/tool-set';
import type { Package } from './package';

const UPDATES = { pcs: '0.11.7-2.el9', 'resource-agents': '4.13.0-1.el9' };

export function updateOf(entry: Package): Package | undefined {
  const version = entryOf(UPDATES, entry.name);
  return version ? { ...entry, version, source: entry.source?.replace(entry.version, version) } : undefined;
}

export const hasUpdate = (machine: Machine | undefined, name: keyof typeof UPDATES): boolean =>
  entryOf(machine?.packages, name)?.version === UPDATES[name];

/** The versions of pcs on some machines, such as "pcs 0.11.7". If none has it, the one that they would install. */
export function installedPcs(tools: ToolSetName, machines: readonly (Machine | undefined)[]): string {
  const [usual] = versionsOf(tools);
  const updated = `pcs ${UPDATES.pcs.split('-')[0]}`;
  const versions = machines
    .filter((machine) => entryOf(machine?.packages, 'pcs'))
    .map((machine) => (hasUpdate(machine, 'pcs') ? updated : usual));

  return [...new Set(versions)].sort().join(', ') || usual;
}
