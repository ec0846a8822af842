/** The figures of a page share one worker, which gets one run at a time so that the others can still be dropped. */
import type { FigureRequest, FigureRun } from '../../../engine/figures/figure-run';
import { cancelScenarios, runFigure } from '../course/scenario-worker';

/** A figure, as the queue sees it. */
export interface RunClient {
  /** What it needs next. `isShown` runs go before any that are computed ahead. */
  next(): { readonly request: FigureRequest; readonly isShown: boolean } | null;
  receive(request: FigureRequest, result: FigureRun | Error): void;
}

const clients = new Set<RunClient>();
let isBusy = false;

/** Returns a function that leaves the queue. The last figure to leave frees the worker and its worlds. */
export function joinQueue(client: RunClient): () => void {
  clients.add(client);

  return () => {
    clients.delete(client);
    if (clients.size === 0) cancelScenarios();
  };
}

function nextJob() {
  const jobs = [...clients].flatMap((client) => {
    const job = client.next();
    return job ? { client, ...job } : [];
  });

  return jobs.find(({ isShown }) => isShown) ?? jobs[0];
}

/** Works until no figure needs anything. Call it when a figure's needs have changed. */
export async function serveQueue(): Promise<void> {
  if (isBusy) return;
  isBusy = true;

  for (let job = nextJob(); job; job = nextJob()) {
    const result = await runFigure(job.request).catch((error: Error) => error);
    // After a cancellation, a figure that still needs the run asks again.
    if (result) job.client.receive(job.request, result);
  }

  isBusy = false;
}

/** One run for a reader who has left its figure. */
export function runInBackground(request: FigureRequest, onRun: (run: FigureRun) => void): void {
  const leave = joinQueue({
    next: () => ({ request, isShown: false }),
    receive(_, result) {
      leave();
      if (!(result instanceof Error)) onRun(result);
    },
  });
  void serveQueue();
}
