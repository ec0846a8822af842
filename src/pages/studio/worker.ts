import '../../engine/downloads/worker-setup';
import type { ToEngine } from '../../engine/protocol';
import { answer } from './rpc';
import type { Sandbox } from './sandbox/sandbox';

let sandbox: Promise<Sandbox> | null = null;

/** The page's first message starts the engine. Later messages wait for it. */
async function startSandbox(start: ToEngine): Promise<Sandbox> {
  const instance = new (await import('./sandbox/sandbox')).Sandbox((message) => self.postMessage(message));
  await instance.host.receive(start);
  return instance;
}

// A worker that receives engine messages becomes the sandbox. Any other worker checks labs.
self.onmessage = async (event) => {
  if ('method' in event.data) await answer(sandbox ?? import('./checker').then(({ checker }) => checker), event);
  else if (sandbox) await (await sandbox).host.receive(event.data);
  else sandbox = startSandbox(event.data);
};
