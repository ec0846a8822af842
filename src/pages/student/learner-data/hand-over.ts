import type { LearnerProgress } from '../../../engine/persistence/world-store';
import { recover } from '../../../kernel/expected-errors';
import { studentSeed } from '../../../lab/format/variables';
import { getMessages } from '../../messages';
import { browserStorage } from '../../shared/state/browser-storage';
import { prepareWorld } from '../../shared/state/entry';
import { askPortfolio } from '../portfolio/work';
import { learnerDataMessages } from './messages';
import { clearLearnerState, learnerState, mergePageState } from './page-state';

const LAST_KEY = 'quorate.last-member';

/** Where releases up to 1.2.0 put progress aside. A few dozen students filled local storage that way. */
const earlierKeyOf = (learner: number) => `quorate.progress-of.${learner}`;

const earlierProgressOf = (learner: number): LearnerProgress | null =>
  recover(SyntaxError, null, () => JSON.parse(browserStorage.read(earlierKeyOf(learner)) ?? 'null'));

/** Otherwise the next student's progress would later be taken for the last one's. */
function hasRoomForName(name: string, last: string): boolean {
  browserStorage.write(LAST_KEY, name);
  const fits = browserStorage.read(LAST_KEY) === name;

  browserStorage.write(LAST_KEY, last);
  return fits;
}

/** What was put aside stays there until local storage has taken all of it. */
async function bringBack(learner: number, progress: LearnerProgress | null): Promise<void> {
  if (!progress) return;

  const { droppedWrites } = browserStorage;
  await mergePageState(progress.page);
  if (browserStorage.droppedWrites === droppedWrites) await askPortfolio('putAside', learner, null);
}

/** Moves a learner's progress out of local storage. False if there is no room for it. */
async function migrate(learner: number): Promise<boolean> {
  const earlier = earlierProgressOf(learner);
  if (earlier && !(await askPortfolio('putAside', learner, earlier))) return false;

  browserStorage.remove(earlierKeyOf(learner));
  return true;
}

async function exchange(last: string, name: string): Promise<void> {
  const leaving = studentSeed(last);
  const arriving = studentSeed(name);

  const progress = { page: await learnerState(), marks: await askPortfolio('marks') };
  const isSafe =
    (await migrate(arriving)) && hasRoomForName(name, last) && (await askPortfolio('putAside', leaving, progress));
  if (!isSafe) throw new Error(getMessages(learnerDataMessages).full);

  browserStorage.remove(earlierKeyOf(leaving));
  const own = await askPortfolio('progressOf', arriving);
  await askPortfolio('changeLearner', leaving, arriving, own?.marks ?? {});

  browserStorage.write(LAST_KEY, name);
  clearLearnerState();
  await bringBack(arriving, own);
}

/**
 * On a shared computer, puts the last student's progress aside and brings back this one's. Signing out doesn't do it,
 * because students keep their progress after the class. If the progress can't be kept, it rejects and changes nothing.
 */
export async function handOverTo(name: string): Promise<void> {
  const last = browserStorage.read(LAST_KEY);
  if (last === null) return browserStorage.write(LAST_KEY, name);

  // Local storage may have been too full for some of it when they came.
  const learner = studentSeed(last);
  await bringBack(learner, await askPortfolio('progressOf', learner));

  if (learner !== studentSeed(name)) await prepareWorld(() => exchange(last, name), 'stored');
}
