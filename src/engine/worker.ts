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

// The studio's worker shares this module's chunk. It has no name, so no branch applies to it.
if (self.name === 'checker') {
  // Replays results for the class page, without the store.
  self.onmessage = async ({ data }) => (await import('./class/checker').catch(reportError))?.answerChecker(data);
} else if (self.name === 'films') {
  // Simulates the course's explainers and command questions, without the store.
  self.onmessage = async (order) => (await import('./labs/course-scenarios').catch(reportError))?.serveScenario(order);
} else if (self.name === 'stress') {
  // Runs scenarios of the stress test or, for the engine at the other end of a port, trials. It needs no store.
  self.onmessage = async ({ data, ports: [port] }) =>
    port
      ? (await import('./exam/serve')).serveExam(port)
      : self.postMessage(await (await import('./stress/worker')).answerStress(data));
} else if (self.name === 'explain') {
  // Searches for the cause of a failure, without the store.
  self.onmessage = async ({ data }) => (await import('./explain/worker').catch(reportError))?.answerOrder(data);
} else if (self.name === 'incident') {
  // Holds a real cluster's report, without the store.
  self.onmessage = ({ data }) =>
    import('./incident/worker')
      .then(({ serveIncident }) => serveIncident(data, (message) => self.postMessage(message)))
      .catch(reportError);
} else if (self.name === 'quorate' || self.name === 'demo') {
  // The store opens while the engine downloads. Messages from the page wait for both.
  // The home page's demo must neither read nor overwrite the user's work.
  const storage =
    self.name === 'demo' ? { store: memoryStore() } : { store: indexedDbStore(), writeLock: requestWriteLock() };
  const serving = import('./serve').then(({ serve }) =>
    serve((message, transfer = []) => scope.postMessage(message, transfer), storage),
  );
  scope.onmessage = async ({ data }) => {
    if ('request' in data && data.request === 'start')
      expectWorldOf(data.params.lab ?? data.params.first?.lab, data.params.first?.world);
    void (await serving).receive(data);
  };
}
