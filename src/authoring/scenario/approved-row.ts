/** Sound changes that follow the damage. They are what the logs and checkpoints show, and a blind reset loses them. */
import { clustersIn } from '../../analysis/stress/faults';
import { inputsKept, jobOnNode, ownerNamed, rackNamed, type SoundChange } from '../../lab/puzzles/sound-changes';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import { attemptOf } from '../chooser/attempt';
import { isTrue } from '../chooser/observer';
import { runStep } from '../run-step';
import { DEMANDS, MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row, Scenario } from './model';
import { isPuzzle } from './puzzle';
import { rowOf } from './setting-checks';
import type { Subject } from './subject';

const JOB = 'year-end';
const SETTLE_S = 15;

/** Each goes by a word. One whose word the author uses is left out, as it could mingle with the damage. */
function candidatesFor({ cluster, damage, repair }: Scenario, nodes: readonly string[], subject: Subject) {
  const typed = [cluster.lines, damage, repair].join('\n');

  // The tests find the author's resources by their agents.
  const isTaken = (type: string) =>
    typed.includes(type) || subject.repaired.topology.primitives.some((each) => each.type === type);
  const agent = isTaken('Dummy') ? 'ocf:heartbeat:Delay' : 'ocf:pacemaker:Dummy';

  const all = {
    [JOB]: jobOnNode(JOB, agent, nodes),
    'pe-input-series-max': inputsKept(5000),
    owner: ownerNamed('operations', nodes),
    rack: rackNamed('R12', nodes),
  };
  return Object.entries(all).flatMap(([word, change]) =>
    new RegExp(`\\b${word}\\b`).test(typed) ? [] : { ...change, word },
  );
}

/** Undefined if the broken cluster takes no changes, as when it is stopped. */
export async function approvedRow(scenario: Scenario, subject: Subject): Promise<Row | undefined> {
  const [nodes] = clustersIn(subject.repaired);
  if (!isPuzzle(scenario) || !nodes) return undefined;

  let world = subject.repair.states[0] as World;
  const made: (SoundChange & { readonly machine: string; readonly word: string })[] = [];
  for (const change of candidatesFor(scenario, nodes, subject)) {
    for (const machine of nodes) {
      const result = await runStep(world, { machine, user: 'root', command: change.command });
      if (result.status !== 0 || !isTrue(change.holds, result.world)) continue;

      world = result.world;
      made.push({ ...change, machine });
      break;
    }
  }

  // Students may reset whatever the author's own repair does.
  const { end } = await attemptOf([world], subject.repair.steps);
  const kept = made.filter(({ holds }) => isTrue(holds, end));
  if (kept.length === 0) return undefined;

  const checks = kept.map(({ holds, text }) => ({ holds, otherwise: joined(MESSAGES.noLongerSo, text) }));
  const text = DEMANDS.approved(kept.map(({ word }) => word));
  const demand: Demand = { id: 'approved', text, isDefault: true, differs: false, test: { kind: 'goal', checks } };

  const past = [...kept.map(({ machine, command }) => ({ run: { machine, command } })), { wait: SETTLE_S }];
  return rowOf({ id: 'approved', name: MESSAGES.approved, demands: [demand], past }, OUTCOMES.works);
}
