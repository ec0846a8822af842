import { addressesOf } from '../../../analysis/judge/services';
import { baselineOf } from '../../../analysis/stress/baseline';
import type { Trial } from '../../../lab/format/model';
import type { PromisedFault, PromiseFile } from '../../../lab/format/promise-schema';
import { promiseTitle } from '../../../lab/format/promise-title';
import { runTrial } from '../../../lab/grading/trial';
import type { World } from '../../../world/world';
import { addProposals } from '../add-proposals';
import { blankLab } from '../drafts/blank';
import { gradableLab } from './partial-lab';
import type { Proposal } from './proposal';

const KINDS: readonly PromisedFault[] = ['power-off', 'kill'];
/** Each service takes seconds to try. */
const SERVICES_MAX = 2;

function proposalOf(name: string, promise: PromiseFile, recommended = true): Proposal {
  return { name, text: promiseTitle(promise), recommended, settling: null, checks: [], promise };
}

/** The promises that the solution keeps, which is found by judging it. `goals` are those that were proposed. */
export async function proposePromises(solved: World, goals: readonly Proposal[]): Promise<Proposal[]> {
  const isKept = async (promise: PromiseFile) => {
    const chosen = [...goals.filter(({ recommended }) => recommended), proposalOf('candidate', promise)];
    const source = addProposals(`${blankLab()['lab.yaml']}unaided: true\n`, chosen, [], []);
    const lab = gradableLab({ 'lab.yaml': source ?? '' });
    return lab !== null && (await runTrial(lab.exam[0] as Trial, solved)).verdict === 'passed';
  };
  const { nodes, services } = (await baselineOf(solved)).topology;
  const addresses = services.flatMap(addressesOf);
  const names = addresses.length > 0 ? addresses : services.map(({ id }) => id);

  const proposals: Proposal[] = [];
  for (const name of names.slice(-SERVICES_MAX)) {
    const claims = { served: name, oneHolder: name };
    for (const candidate of [{ ...claims, keepsWrites: name }, claims]) {
      const under: PromisedFault[] = [];
      for (const kind of KINDS) if (await isKept({ ...candidate, under: [kind] })) under.push(kind);
      if (!under.includes('power-off')) continue;
      proposals.push(proposalOf(`failover ${name}`, { ...candidate, under }));
      break;
    }
  }

  // Without a cluster, students would have to run a test only for this.
  const lasting: PromiseFile = { keepsGoals: 'all', under: ['restart'] };
  if (await isKept(lasting)) proposals.push(proposalOf('restart', lasting, nodes.length > 0));
  return proposals;
}
