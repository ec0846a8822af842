import { randomId } from '../../../../classroom/live/joining';
import { browserStorage } from '../../../shared/state/browser-storage';

const KEY = 'quorate.browser';

let id: string | undefined;

/** It outlasts signing out, so that the class server can note two names in one browser. */
export function browserId(): string {
  if (id === undefined) {
    id = browserStorage.read(KEY) || randomId();
    browserStorage.write(KEY, id);
  }
  return id;
}
