/** Proposes promises for the faults that an author describes. */
import { nodesOf } from '../../faults/scene';
import type { PromisedFault } from '../../lab/format/promise-schema';
import { gradableLab } from '../partial-lab';
import { describedFaults, namedSurvivors } from './described-faults';
import type { PromiseChooser } from './promises';
import type { Proposal } from './proposal';

/** `unkept` has the sentences and commands whose fault the solution doesn't survive. */
export async function proposeForText(
  { prose, commands }: { prose: string; commands: string },
  chooser: PromiseChooser,
  usual: readonly Proposal[],
): Promise<{ promises: Proposal[]; unkept: string[] }> {
  const { solved, source } = chooser;
  const covered = new Set(usual.flatMap(({ promise }) => promise?.under ?? []));
  const isTestable = gradableLab({ 'lab.yaml': source }) !== null && nodesOf(solved).length > 0;
  const faults = isTestable ? describedFaults(prose, commands, solved) : [];

  const promises: Proposal[] = [];
  const unkept: string[] = [];
  for (const { kind, source: cause } of faults.filter((fault) => !covered.has(fault.kind))) {
    const kept = await promisesUnder(kind, chooser, namedSurvivors(prose, solved));
    promises.push(...kept);
    if (kept.length === 0) unkept.push(cause);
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
