import { entryOf } from '../../../kernel/records';
import { act } from '../../shared/state/actions';
import { chooseMode } from '../../shared/state/lab-modes';
import { latestView } from '../../shared/state/session';
import { askDrill } from '../drills/ask';
import { useAttempts } from '../drills/attempts';
import { newSeed, openDrawn } from '../drills/open-drill';
import { navigate } from '../pages';
import { useTaskAttempts } from '../tasks/attempts';
import type { Item, PracticeItem } from './items';
import { isUnfinishedAttempt } from './unfinished';
import { wishOf } from './wish';

const openLab = (id: string) => navigate(`#lab=${encodeURIComponent(id)}`);

/** A challenge counts only from a lab's start. Unfinished work is reset only on request, which the lab's panel offers. */
async function openChallenge(id: string): Promise<void> {
  const mark = entryOf(latestView().marks, id);
  navigate('');
  await act.openLab(id);
  if (latestView().labId !== id) return;

  const isUnderWay = mark?.attempt === 'challenge' || (Boolean(mark?.met) && !mark?.done);
  chooseMode(id, 'challenge');
  if (!isUnderWay) await act.reset();
}

/** Returns to an unfinished attempt, or else draws a new one. */
async function openPractice(item: PracticeItem): Promise<void> {
  const record = { ...useAttempts.getState(), ...useTaskAttempts.getState() };
  const unfinished = latestView().labs.find(({ id }) => isUnfinishedAttempt(id, item, record));
  if (unfinished) return openLab(unfinished.id);

  const wish = wishOf(item, newSeed());
  if (!wish) return;

  // Otherwise a reload would return to the chapter that led here.
  if (location.hash.startsWith('#course')) navigate('');

  await openDrawn(() => askDrill('drawForLesson', wish));
}

export async function openItem(item: Item): Promise<void> {
  switch (item.kind) {
    case 'chapter':
      return navigate(`#course=${item.entry.id}`);
    case 'lab':
    case 'shop':
      return openLab(item.lab.id);
    case 'challenge':
      return openChallenge(item.lab.id);
    default:
      return openPractice(item);
  }
}
