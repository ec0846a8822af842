import '../../engine/downloads/worker-setup';
import type { ToEngine } from '../../engine/protocol';
import { serveCalls } from '../../engine/rpc';
import type { Sandbox } from './sandbox/sandbox';

let sandbox: Promise<Sandbox> | null = null;

/** The page's first message starts the engine. Later messages wait for it. */
async function startSandbox(start: ToEngine): Promise<Sandbox> {
  const instance = new (await import('./sandbox/sandbox')).Sandbox((message) => self.postMessage(message));
  await instance.host.receive(start);
  return instance;
}

const started = Promise.withResolvers<Sandbox>();

const service = async () => (self.name === 'sandbox' ? started.promise : (await import('./checker')).checker);

self.onmessage = async ({ data, ports: [port] }) => {
  if (port) return serveCalls(port, service);
  if (sandbox) return (await sandbox).host.receive(data);

  sandbox = startSandbox(data);
  started.resolve(sandbox);
};
