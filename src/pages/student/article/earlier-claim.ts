import { recover } from '../../../kernel/expected-errors';
import { browserStorage } from '../../shared/state/browser-storage';

/** Where releases before 2.0.0 noted which chapter had set up the one sandbox. */
const KEY = 'quorate.chapter-cluster';

/** The name of the world in which this chapter's commands were typed then. It is answered only once. */
export function takeEarlierWorld(chapter: string): string | undefined {
  const claim = recover(SyntaxError, null, () => JSON.parse(browserStorage.read(KEY) ?? 'null'));
  if (claim?.chapter !== chapter) return undefined;

  browserStorage.remove(KEY);
  // While a question's cluster was open, the chapter's was put aside under a mark that begins with its world's name.
  const { world, mark, isOwnWork } = (claim.part === undefined ? claim : claim.aside) ?? {};
  return isOwnWork ? undefined : String(world ?? mark).split(' ')[0];
}
