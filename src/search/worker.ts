import { baselineOf } from '../analysis/stress/baseline';
import { invariant } from '../kernel/invariant';
import { offerPackages } from '../programs/families';
import { explain, type Subject } from './explain';
import { Explorer } from './explorer';
import { planOf } from './plan';
import type { SearchWorker } from './search';

/** A worker for `search` that runs in the calling thread. */
export function searchWorker(): SearchWorker {
  let subject: Subject | undefined;
  return async (request) => {
    if ('world' in request) {
      await offerPackages();
      const baseline = await baselineOf(request.world);
      subject = { baseline, explorer: new Explorer(baseline), since: request.world.now };
      return {};
    }
    invariant(subject !== undefined, 'a worker is given its world first');
    if ('round' in request) return { plan: planOf(subject.baseline, request.round) };
    if ('leads' in request)
      return { findings: await explain(subject, request.kind, request.leads, request.findsCures) };
    for (const states of request.learned) subject.explorer.learn(states);
    return subject.explorer.sweep(request.sweep, request.sweep.pass, request.limit);
  };
}
