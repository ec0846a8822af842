import { addressesOf } from '../../analysis/judge/services';
import { baselineOf } from '../../analysis/stress/baseline';
import type { PromisedFault, PromiseFile } from '../../lab/format/promise-schema';
import { promiseTitle } from '../../lab/format/promise-title';
import { runTrial } from '../../lab/grading/trial';
import type { World } from '../../world/world';
import { type Attempt, standingAt } from '../chooser/attempt';
import type { RightAttempts } from '../chooser/right-attempts';
import { type Candidate, firstDemanded } from '../chooser/sift';
import { uniqueId } from '../lab-yaml';
import { gradableLab } from '../partial-lab';
import { addProposals } from './add-proposals';
import type { Proposal } from './proposal';

/** The most that is promised comes first. */
const FAULTS: readonly PromisedFault[][] = [['power-off', 'kill'], ['power-off']];

/** Each service takes seconds to try, so only the newest are. */
const SERVICES_MAX = 3;

const proposalOf = (name: string, promise: PromiseFile): Proposal => ({
  key: uniqueId(`promise ${name} ${promise.served ?? ''}`, []),
  name,
  text: promiseTitle(promise),
  promise,
});

/** Finds the promises that a solution keeps by judging it. */
export class PromiseChooser {
  /** `source` is a lab.yaml with all goals. */
  constructor(
    readonly solved: World,
    readonly source: string,
    private readonly selectorOf: (id: string) => string,
    private readonly right: RightAttempts,
  ) {}

  async usual(): Promise<Proposal[]> {
    // Without a cluster, students would have to run a test only for the restart.
    if ((await baselineOf(this.solved)).topology.nodes.length === 0) return [];

    return [
      ...(await this.ofServices('failover', FAULTS)),
      ...(await this.firstKept('restart', [{ keepsGoals: 'all', under: ['restart'] }])),
    ];
  }

  /** For each service, the most that it keeps under one of the lists of faults. */
  async ofServices(title: string, faults: readonly PromisedFault[][]): Promise<Proposal[]> {
    const { services } = (await baselineOf(this.solved)).topology;
    const addressed = services.filter((each) => addressesOf(each).length > 0);

    const proposals: Proposal[] = [];
    for (const service of addressed.length > 0 ? addressed.slice(-SERVICES_MAX) : services.slice(-1)) {
      const last = service.primitives.at(-1);
      if (!last) continue;

      const name = addressesOf(service).at(-1) ?? this.selectorOf(last.id);
      const claims = { served: name, ...(service.kind !== 'clone' && { oneHolder: name }) };
      const hasData = service.primitives.some(({ directory }) => directory);
      const candidates = faults.flatMap((under) =>
        [...(hasData ? [{ ...claims, keepsWrites: name }] : []), claims].map((each) => ({ ...each, under })),
      );
      proposals.push(...(await this.firstKept(title, candidates)));
    }
    return proposals;
  }

  /** The first candidate that is kept, or an empty list. */
  async firstKept(name: string, promises: readonly PromiseFile[]): Promise<Proposal[]> {
    const candidates = promises.map((promise) => this.#candidateOf(proposalOf(name, promise)));
    const sides = { solution: standingAt(this.solved), other: null, allows: this.right.allows };

    const kept = await firstDemanded(candidates, sides);
    return kept ? [kept.proposal] : [];
  }

  #candidateOf(proposal: Proposal): Candidate<Attempt> & { proposal: Proposal } {
    const lab = gradableLab({ 'lab.yaml': addProposals(this.source, [proposal], []) });
    const trial = lab?.exam.findLast((each) => each.promise);
    const isMetBy = async ({ end }: Attempt) =>
      trial !== undefined && (await runTrial(trial, end)).verdict === 'passed';

    return { proposal, text: proposal.text, demanded: 'always', isMetBy };
  }
}
