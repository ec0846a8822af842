import { fetchFile } from '../../../engine/downloads/download';
import type { HomeRecordings } from '../../../engine/figures/record';
import type { scenarios } from '../../../engine/labs/course-scenarios';
import { remote } from '../../shared/state/remote';
import { startWorker } from '../../shared/state/worker';
import { worldFile } from '../world-file';

let recordings: Promise<HomeRecordings> | undefined;

/** The experiment as the build has run it. The development server and the page in one file have no URL for that. */
export function loadRecordings(): Promise<HomeRecordings> {
  const url = worldFile('figure/home');
  recordings ??= url ? fetchFile(url, async (body) => JSON.parse(await body.text())) : askWorker();
  return recordings;
}

async function askWorker(): Promise<HomeRecordings> {
  const worker = remote<typeof scenarios>(startWorker('films'));

  try {
    return await worker.calls.homeRecordings();
  } finally {
    worker.end(new Error('the recordings are complete'));
  }
}
