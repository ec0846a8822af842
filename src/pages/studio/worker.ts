import type { ToEngine } from '../../engine/protocol';
import type { Bench } from './bench/bench';
import { answer } from './calls';

let bench: Promise<Bench> | null = null;

/** The page's first word starts the engine; all else waits for that. */
async function startBench(start: ToEngine): Promise<Bench> {
  const made = new (await import('./bench/bench')).Bench((message) => self.postMessage(message));
  await made.host.receive(start);
  return made;
}

// A worker that is spoken to as an engine is the bench; any other one checks labs.
self.onmessage = async (event) => {
  if ('method' in event.data) await answer(bench ?? import('./checker').then(({ checker }) => checker), event);
  else if (bench) await (await bench).host.receive(event.data);
  else bench = startBench(event.data);
};
