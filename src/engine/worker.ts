import { indexedDbStore } from './persistence/stores';
import { requestWriteLock } from './persistence/write-lock';
import type { FromEngine, ToEngine } from './protocol';
import { expectWorldOf } from './worlds/prebuilt-worlds';

/** What a dedicated worker's global scope is, as far as it is used here. */
interface WorkerScope {
  postMessage(message: FromEngine): void;
  onmessage: ((event: MessageEvent<ToEngine>) => void) | null;
}

const scope = self as unknown as WorkerScope;

if (self.name === 'checker') {
  // The class page plays results again by the same files, without the store.
  self.onmessage = async ({ data }) => (await import('./class/checker').catch(reportError))?.answerChecker(data);
} else if (self.name === 'films') {
  // The course's explainers are simulated by the same files, in a worker that has no store.
  self.onmessage = async (order) => (await import('./labs/explainer-frames').catch(reportError))?.serveExplainer(order);
} else {
  // The worlds, saved and new, and the engine come side by side; what the page says meanwhile waits.
  const store = indexedDbStore();
  const writeLock = requestWriteLock();
  const serving = import('./serve').then(({ serve }) =>
    serve((message) => scope.postMessage(message), { store, writeLock }),
  );
  scope.onmessage = async ({ data }) => {
    if ('request' in data && data.request === 'start') expectWorldOf(data.params.lab);
    void (await serving).receive(data);
  };
}
