/** Proposes promises for the faults that an author has tried or described. */
import { nodesOf } from '../../faults/scene';
import type { PromisedFault } from '../../lab/format/promise-schema';
import { fieldsOf } from '../lab-yaml';
import { gradableLab } from '../partial-lab';
import type { RecordedFault } from '../recorded-faults';
import { describedFaults, namedSurvivors } from './described-faults';
import { promisedFault } from './promised-fault';
import type { PromiseChooser } from './promises';
import type { Proposal, Untested } from './proposal';

const takesPromises = ({ source }: PromiseChooser) => gradableLab({ 'lab.yaml': source }) !== null;

function coveredKinds({ source }: PromiseChooser, usual: readonly Proposal[]): Set<PromisedFault | undefined> {
  const { promises } = fieldsOf(source);
  const stated = Array.isArray(promises) ? promises : [];
  return new Set([...stated, ...usual.map(({ promise }) => promise)].flatMap((each) => each?.under ?? []));
}

/** `usual` has the promises that are proposed anyway. */
export async function proposeForFaults(
  faults: readonly RecordedFault[],
  chooser: PromiseChooser,
  usual: readonly Proposal[],
): Promise<{ promises: Proposal[]; untested: Untested[] }> {
  const isPossible = takesPromises(chooser);
  const covered = coveredKinds(chooser, usual);

  const byKind = new Map<PromisedFault, Proposal[]>();
  const untested: Untested[] = [];
  for (const { fault, line } of faults) {
    const kind = isPossible ? promisedFault(fault, chooser.solved) : undefined;
    if (covered.has(kind)) continue;

    if (kind && !byKind.has(kind)) byKind.set(kind, await promisesUnder(kind, chooser, nodesOf(chooser.solved)));
    if (!kind) untested.push({ line, why: 'no-promise' });
    else if (byKind.get(kind)?.length === 0) untested.push({ line, why: 'not-kept' });
  }
  return { promises: [...byKind.values()].flat(), untested };
}

/** `unkept` has the sentences and commands whose fault the solution doesn't survive. */
export async function proposeForText(
  { prose, commands }: { prose: string; commands: string },
  chooser: PromiseChooser,
  usual: readonly Proposal[],
): Promise<{ promises: Proposal[]; unkept: string[] }> {
  const { solved } = chooser;
  const covered = coveredKinds(chooser, usual);
  const faults = takesPromises(chooser) && nodesOf(solved).length > 0 ? describedFaults(prose, commands, solved) : [];

  const promises: Proposal[] = [];
  const unkept: string[] = [];
  for (const { kind, source } of faults.filter((fault) => !covered.has(fault.kind))) {
    const kept = await promisesUnder(kind, chooser, namedSurvivors(prose, solved));
    promises.push(...kept);
    if (kept.length === 0) unkept.push(source);
  }
  return { promises, unkept };
}

async function promisesUnder(
  kind: PromisedFault,
  chooser: PromiseChooser,
  winners: readonly string[],
): Promise<Proposal[]> {
  const ofServices = await chooser.ofServices(kind, [[kind]]);
  const nodes = nodesOf(chooser.solved);
  if (kind !== 'split' || nodes.length !== 2) return ofServices;

  // The service survives whichever node wins a fence race, so the winner is a promise of its own.
  const survivors = [nodes, ...winners.map((node) => [node])].map((staysUp) => ({ staysUp, under: [kind] }));
  return [...ofServices, ...(await chooser.firstKept('survivor', survivors))];
}
