/** NFS exports that pcs accepts, but that fail their clients. */
import { isKeptWith } from '../../../analysis/judge/colocations';
import { configurationOf } from '../../../analysis/judge/services';
import { peekInode } from '../../../machine/files';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import { isUnder, mountTable } from '../../../storage/mounts';
import type { Recognisers } from './attempt';

export const EXPORTS = {
  'export-outside-group'(attempt) {
    const { cib, primitives } = attempt;
    const share = attempt.configured(/^exportfs$/).find(({ parents }) => parents.length === 0);
    if (!cib || !share) return;

    // Whoever has grouped the other exports doesn't mean to tie this one with constraints.
    const last = primitives.findLast(({ type, parents }) => type === 'exportfs' && parents.length === 1);
    const group = last?.parents[0];
    if (!last || !group || isKeptWith(configurationOf(cib).colocations, share.id, group)) return;

    return {
      subjects: [share.id, group],
      fix: `pcs resource group add ${group} ${share.id} --after ${last.id} && pcs resource cleanup ${share.id}`,
    };
  },

  'hidden-directory'(attempt) {
    for (const {
      id,
      parameters: { directory = '' },
    } of attempt.configured(/^exportfs$/)) {
      const mountPoint = attempt.primitives.find(
        (each) => each.directory && isUnder(directory, each.directory),
      )?.directory;
      const machines = Object.values(attempt.world.machines);
      const holder = machines.find((machine) => mountTable(machine).some(({ target }) => target === mountPoint));
      if (!holder || peekInode(holder, directory) || !machines.some((machine) => peekInode(machine, directory)))
        continue;

      const fix = `mkdir -p ${quoteIfNeeded(directory)} && pcs resource cleanup ${id}`;
      return { subjects: [`${holder.name}:${directory}`], fix: holder === attempt.machine ? fix : undefined };
    }
  },

  'address-before-export'(attempt) {
    for (const share of attempt.configured(/^exportfs$/)) {
      const [group] = share.parents;
      if (!group) continue;

      const members = attempt.primitives.filter(({ parents }) => parents.includes(group));
      const position = members.findIndex(({ id }) => id === share.id);
      const address = members.slice(0, position).find(({ type }) => /^IPaddr2?$/.test(type));
      const last = members.findLast(({ type }) => type === 'exportfs') ?? share;
      if (address)
        return {
          subjects: [address.id, share.id],
          fix: `pcs resource group add ${group} ${address.id} --after ${last.id}`,
        };
    }
  },
} satisfies Recognisers;
