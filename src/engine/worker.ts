import './downloads/worker-setup';
import { indexedDbStore, memoryStore } from './persistence/stores';
import { requestWriteLock } from './persistence/write-lock';
import type { FromEngine, ToEngine } from './protocol';
import { expectWorldOf } from './worlds/prebuilt-worlds';

/** The part of a dedicated worker's global scope that is used here. */
interface WorkerScope {
  postMessage(message: FromEngine, transfer: Transferable[]): void;
  onmessage: ((event: MessageEvent<ToEngine>) => void) | null;
}

const scope = self as unknown as WorkerScope;

/** The functions that a worker offers, by its name. None of these workers opens the store. */
const SERVICES = new Map<string, () => Promise<object>>([
  ['checker', async () => (await import('./class/checker')).answers],
  ['films', async () => (await import('./labs/course-scenarios')).scenarios],
  ['stress', async () => ({ answerStress: (await import('./stress/worker')).answerStress })],
  ['exam', () => import('./exam/serve').then(({ answerExam, answerRecheck }) => ({ answerExam, answerRecheck }))],
  ['explain', async () => ({ answerOrder: (await import('./explain/worker')).answerOrder })],
  ['incident', async () => (await import('./incident/worker')).reader],
  ['notebook', async () => (await import('./notebook/service')).notebookService],
]);

const service = SERVICES.get(self.name);

// The studio's worker shares this module's chunk. No branch applies to it.
if (service) {
  self.onmessage = ({ ports: [port] }) =>
    import('./rpc').then(({ serveCalls }) => serveCalls(port as MessagePort, service), reportError);
} else if (self.name === 'quorate' || self.name === 'demo') {
  // The store opens while the engine downloads. Messages from the page wait for both.
  // An embedded cluster must neither read nor overwrite the user's work.
  const storage =
    self.name === 'demo'
      ? { store: memoryStore(), hasOneCluster: true }
      : { store: indexedDbStore(), writeLock: requestWriteLock() };
  const serving = import('./serve').then(({ serve }) =>
    serve((message, transfer = []) => scope.postMessage(message, transfer), storage),
  );
  scope.onmessage = async ({ data }) => {
    if ('request' in data && data.request === 'start')
      expectWorldOf(data.params.lab ?? data.params.first?.lab, data.params.first?.world);
    void (await serving).receive(data);
  };
}
