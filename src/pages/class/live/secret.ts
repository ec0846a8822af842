import { fingerprint } from '../../../engine/replay/fingerprint';
import { assignedLab } from '../../shared/state/assigned-lab';

const KEY = 'quorate.class-secret';

/** Whether *New links* has just reloaded the page. It is read before the secret leaves the address. */
export const IS_SECRET_NEW = typeof location !== 'undefined' && /^#secret=.+&new$/.test(location.hash);

/** The secret moves from the address to this tab's storage, since the page may be on a projector. */
function takeSecret(): string | null {
  const given = new URLSearchParams(location.hash.slice(1)).get('secret');
  try {
    if (!given) return sessionStorage.getItem(KEY);
    sessionStorage.setItem(KEY, given);
  } catch {
    // Storage is blocked, so a reload needs the link again.
  }
  if (given)
    history.replaceState(null, '', `${location.pathname}${location.search}#${assignedLab() ? 'course' : 'live'}`);
  return given;
}

/** The instructor's credential, if the page was opened by the link that `quorate serve --class` prints. */
export const SECRET = typeof location === 'undefined' ? null : takeSecret();

/** Each served class has its own gradebook, although all have the same address. */
export const DATABASE = SECRET ? `quorate-class-${fingerprint(SECRET)}` : 'quorate-class';

/** The sources of results from the server begin with this. The class file keeps them, so the page can't remove them. */
export const FROM_SERVER = 'class/';

/** A file that was added by hand may come from a folder of that name. */
export const isFromServer = (source: string): boolean => /^class\/(auto-)?\d+$/.test(source);
