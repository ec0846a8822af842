import { getMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { sessionActions } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { frameMessages } from './messages';

/** Firefox opens no longer URL. */
const URL_LENGTH_MAX = 1_000_000;

/** Continues in the student's page, in a new tab. Only that page can see saved work, so it does the asking. */
export async function openInQuorate(): Promise<void> {
  // Browsers allow a new tab only during the click.
  const tab = open();
  if (!tab) return sessionActions.showNotice(() => getMessages(frameMessages).noTab);
  tab.opener = null;

  const shared = await engine().ask('share', null).catch(showError);
  if (!shared) return tab.close();

  const fragment = new URLSearchParams({
    run: shared.run,
    ask: '',
    lang: useSettings.getState().language,
  });
  const { href } = new URL(`index.html#${fragment}`, location.href);
  if (href.length <= URL_LENGTH_MAX) return tab.location.replace(href);

  tab.close();
  sessionActions.showNotice(() => getMessages(frameMessages).tooLarge);
}
