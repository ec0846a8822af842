import { type StressWorker, searchOnWorkers } from '../engine/stress/pool';
import type { SearchResult } from '../search/finding';
import { activityText, minutesLeft, sightingText } from '../search/progress';
import { searchMessages } from '../search/report-messages';
import type { Language } from '../text/translated';
import type { World } from '../world/world';

/** Searches with a line of progress on a terminal. Ctrl-C ends it with what it has found, and a second one at once. */
export async function searchWithProgress(
  workers: readonly StressWorker[],
  world: World,
  budget: number,
  language: Language,
): Promise<SearchResult> {
  const words = searchMessages[language];
  // Wrapping is off while it is written, since only one row can be erased.
  const show = (text: string) => process.stderr.isTTY && process.stderr.write(`\r\x1b[K\x1b[?7l${text}\x1b[?7h`);
  const startedAt = performance.now();
  let sightingsShown = 0;
  let isCancelled = false;
  const cancel = () => {
    isCancelled = true;
    show(words.cancelled);
  };
  process.once('SIGINT', cancel);
  try {
    return await searchOnWorkers(workers, world, {
      budget,
      isCancelled: () => isCancelled,
      onActivity(activity, coverage) {
        if (isCancelled || !process.stderr.isTTY) return;
        for (const sighting of activity.sightings.slice(sightingsShown))
          process.stderr.write(`\r\x1b[K${sightingText(sighting)[language]}\n`);
        sightingsShown = activity.sightings.length;

        const doing = activityText(activity, minutesLeft(coverage, performance.now() - startedAt))[language];
        show(coverage.schedules < budget ? `${words.progress(coverage)}. ${doing}` : words.explaining);
      },
    });
  } finally {
    process.off('SIGINT', cancel);
    show('');
  }
}
