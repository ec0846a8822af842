import { flushSync } from 'react-dom';
import { messagesLoaded } from '../../messages';
import { onLookUp } from '../../shared/state/actions';
import { afterPaint } from '../../shared/state/after-paint';
import { useIsOpening } from '../course/opening';
import { chaptersSettled, useRoute } from '../course/route';
import { entryState } from '../history-entry';
import { navigate } from '../pages';
import { render } from '../root';
import ArticlePage from './ArticlePage';

/** Shows the linked chapter, and resolves once the simulator can start without holding up its text. */
export async function showText(): Promise<void> {
  await Promise.all([messagesLoaded, chaptersSettled()]);
  onLookUp(navigate);

  const beginsAtTop = !entryState().place && !useRoute.getState().term;
  useIsOpening.setState(beginsAtTop);
  flushSync(() => render({ Article: ArticlePage }));
  await new Promise<void>(afterPaint);

  useIsOpening.setState(false);
}
