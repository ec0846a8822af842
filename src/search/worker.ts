import { stressBaselineOf } from '../analysis/stress/baseline';
import { invariant } from '../kernel/invariant';
import { offerPackages } from '../programs/families';
import { type CureTrial, type CureVerdict, tryCure } from './cure';
import { explain, type Subject } from './explain';
import { Explorer } from './explorer';
import { Pausable } from './pausable';
import { planOf } from './plan';
import type { ExplainRequest, SearchAnswer, SearchWorker } from './protocol';

type Job = Pausable<SearchAnswer, readonly CureVerdict[]>;

const explanationOf = (subject: Subject, { kind, leads, findsCures, pauses }: ExplainRequest): Job =>
  new Pausable(async (pause) => {
    subject.explorer.pause = pauses ? () => pause({}) : undefined;
    const share = pauses ? (cures: readonly CureTrial[]) => pause({ cures }) : undefined;
    return { findings: await explain({ ...subject, share }, kind, leads, findsCures) };
  });

const trialOf = ({ baseline }: Subject, cure: CureTrial): Job =>
  new Pausable(async (pause) => ({ verdict: await tryCure(baseline, cure, () => pause({})) }));

/** A worker for `search` that runs in the calling thread. */
export function searchWorker(): SearchWorker {
  let subject: Subject | undefined;
  let explanation: Job | undefined;
  let job: Job | undefined;
  return async (request) => {
    if ('world' in request) {
      await offerPackages();
      const baseline = await stressBaselineOf(request.world);
      subject = { baseline, explorer: new Explorer(baseline), since: request.world.now };
      return {};
    }
    invariant(subject !== undefined, 'a worker is given its world first');
    if ('round' in request) return { plan: planOf(subject.baseline, request.round) };
    if ('leads' in request) explanation = explanationOf(subject, request);
    if ('leads' in request || 'verdicts' in request) job = explanation;
    if ('cure' in request) job = trialOf(subject, request.cure);
    if (!('sweep' in request)) return job?.next('verdicts' in request ? request.verdicts : undefined) ?? {};
    for (const states of request.learned) subject.explorer.learn(states);
    return subject.explorer.sweep(request.sweep, request.sweep.pass, request.limit);
  };
}
