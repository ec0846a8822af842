import { labs, read } from 'virtual:labs';
import { Catalogue } from '../../lab/catalogue';
import { simulations } from '../simulations';
import { fetchPreview } from '../worlds/prebuilt-worlds';
import { examWorker } from './worker';

/** Answers the engine's requests in a worker of the page's pool. */
export function serveExam(port: MessagePort): void {
  const readChecked = async (id: string) => (await fetchPreview(id))?.file;
  const ask = examWorker(new Catalogue({ labs, read, readChecked, readStart: simulations.labStart }));
  port.onmessage = async ({ data }) => port.postMessage(await ask(data, (tried) => port.postMessage({ tried })));
}
