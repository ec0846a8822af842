import type { EngineContext } from '../context';
import { type PendingWork, pendingWorkIn } from '../exam/pending-work';

/** The programs that going on would end. Watchers go on in the next part. */
export function runningWork({ terminals, simulation }: EngineContext): PendingWork[] {
  const foreground = terminals.busy.map(({ machine, command }): PendingWork => ({ kind: 'job', machine, command }));
  const work = [...foreground, ...pendingWorkIn(simulation.processes)];

  return [...new Map(work.map((each) => [JSON.stringify(each), each])).values()];
}
