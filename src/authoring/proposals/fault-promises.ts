/** Proposes promises for the faults that an author has tried. */
import { nodesOf } from '../../faults/scene';
import type { PromisedFault } from '../../lab/format/promise-schema';
import { fieldsOf } from '../lab-yaml';
import { gradableLab } from '../partial-lab';
import type { RecordedFault } from '../recorded-faults';
import { promisedFault } from './promised-fault';
import type { PromiseChooser } from './promises';
import type { Proposal, Untested } from './proposal';

/** `usual` has the promises that are proposed anyway. */
export async function proposeForFaults(
  faults: readonly RecordedFault[],
  chooser: PromiseChooser,
  usual: readonly Proposal[],
): Promise<{ promises: Proposal[]; untested: Untested[] }> {
  const takesPromises = gradableLab({ 'lab.yaml': chooser.source })?.features.promises;
  const { promises } = fieldsOf(chooser.source);
  const stated = Array.isArray(promises) ? promises : [];
  const covered = new Set([...stated, ...usual.map(({ promise }) => promise)].flatMap((each) => each?.under ?? []));

  const byKind = new Map<PromisedFault, Proposal[]>();
  const untested: Untested[] = [];
  for (const { fault, line } of faults) {
    const kind = takesPromises ? promisedFault(fault, chooser.solved) : undefined;
    if (covered.has(kind)) continue;

    if (kind && !byKind.has(kind)) byKind.set(kind, await promisesUnder(kind, chooser));
    if (!kind) untested.push({ line, why: 'no-promise' });
    else if (byKind.get(kind)?.length === 0) untested.push({ line, why: 'not-kept' });
  }
  return { promises: [...byKind.values()].flat(), untested };
}

async function promisesUnder(kind: PromisedFault, chooser: PromiseChooser): Promise<Proposal[]> {
  const ofServices = await chooser.ofServices(kind, [[kind]]);
  const nodes = nodesOf(chooser.solved);
  if (kind !== 'split' || nodes.length !== 2) return ofServices;

  // The service survives whichever node wins a fence race, so the winner is a promise of its own.
  const survivors = [nodes, ...nodes.map((node) => [node])].map((staysUp) => ({ staysUp, under: [kind] }));
  return [...ofServices, ...(await chooser.firstKept('survivor', survivors))];
}
