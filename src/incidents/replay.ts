/** Runs the scheduler on each input in turn, and keeps what the account needs of it. */

import { shortNode } from '../analysis/why/sentence';
import type { SchedulerResult } from '../pacemaker/scheduler/index';
import { descendant } from '../xml/walk';
import type { Plan } from './evidence/plans';
import { RecordedRuns } from './evidence/recorded-runs';
import type { Run } from './evidence/run';
import type { Input } from './files/inputs';
import { IncidentError, type Notice, notice } from './problems';
import { schedule } from './schedule';
import type { Secrets } from './secrets';
import { type Step, stepOf } from './step';
import { Narrator } from './story/narrator';

export interface Replay {
  /** By step. */
  readonly inputs: Input[];
  readonly steps: Step[];
  readonly plans: Plan[];
  readonly recorded: readonly Run[];
  readonly narrator: Narrator;
  /** The names of the cluster nodes by their ids. */
  readonly names: Map<string, string>;
  /** The last step's run, and that of the last step with a status. */
  last: SchedulerResult | null;
  lastWithStatus: { readonly step: number; readonly result: SchedulerResult } | null;
  readonly notices: Notice[];
  readonly errors: IncidentError[];
}

/** `offsets` tell how far each host's clock is ahead, in ms. */
export function replay(
  candidates: readonly Input[],
  offsets: ReadonlyMap<string, number>,
  secrets: Secrets,
  onProgress: (fraction: number) => void,
): Replay {
  const offsetOf = (node: string) => offsets.get(shortNode(node)) ?? 0;
  const history = new RecordedRuns(offsetOf);
  const narrator = new Narrator(secrets);
  const found: Replay = {
    ...{ inputs: [], steps: [], plans: [], recorded: history.runs, narrator, names: new Map() },
    ...{ last: null, lastWithStatus: null, notices: [], errors: [] },
  };
  const note = (kind: 'newer' | 'invalid', about: string | null) => {
    if (about && !found.notices.some((each) => each.kind === kind)) found.notices.push(notice(kind, about));
  };
  const timed = candidates.map((input) => ({ input, time: input.time - (input.isSnapshot ? 0 : offsetOf(input.dc)) }));
  for (const [at, { input, time }] of timed.sort((a, b) => a.time - b.time).entries()) {
    onProgress(at / timed.length);
    try {
      const { result, newer, problem } = schedule(input, secrets);
      const step = stepOf(input, time, result, problem === null);
      const index = found.steps.length;
      const hasStatus = !input.isSnapshot || input.hasStatus;
      note('newer', newer);
      note('invalid', problem && secrets.quote(problem));
      narrator.add(index, time, result, hasStatus);
      history.add(index, time, result.cluster);
      const { dc, decisions, fencing, isSnapshot } = step;
      const plain = <Told extends { text: unknown }>({ text, ...rest }: Told) => rest;
      if (hasStatus) {
        found.plans.push({
          time,
          dc,
          step: index,
          isHypothetical: isSnapshot,
          decisions: decisions.map(plain),
          fencing: fencing.map(plain),
          sources: [index],
        });
        found.lastWithStatus = { step: index, result };
      }
      for (const { id, name, kind } of result.cluster.nodes) if (kind === 'cluster') found.names.set(id, name);
      found.inputs.push(input);
      found.steps.push(step);
      found.last = result;
    } catch (error) {
      if (!(error instanceof IncidentError)) throw error;
      found.errors.push(error);
    }
  }
  return found;
}

/** The level of a device for a node in the last CIB's fencing topology. Null unless there is exactly one. */
export function levelOf({ last }: Replay, node: string, device: string): number | null {
  const all = (last && descendant(last.cluster.cib, 'configuration', 'fencing-topology')?.children) ?? [];
  const own = all.filter(
    ({ attributes: { target = node, devices = '' } }) => target === node && devices.split(',').includes(device),
  );
  const levels = new Set(own.map(({ attributes }) => Number(attributes.index)));
  return levels.size === 1 ? ([...levels][0] ?? null) : null;
}
