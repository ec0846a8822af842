import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { clearAddress, isImported, useArrival } from './arrival';

/**
 * The last bound on a foreign lab. The engine counts what a lab's commands do turn by turn, but one turn can take for ever (grep
 * with a pattern that backtracks), and then only the page is left to end it. Ticks are counted, not time: laptops sleep.
 */

const TICK_MS = 1_000;
const TICKS_TO_DOUBT = 3;
const TICKS_TO_ASK = 15;
const TICKS_TO_STOP = 120;

const STOPPED = '#stopped';

/** Watches the engine until the function that it gives is called. */
export function watchEngine(): () => void {
  let silent = 0;
  let address = location.href;
  const heard = () => {
    silent = 0;
    if (location.hash.startsWith(STOPPED)) history.replaceState(null, '', address);
    if (useArrival.getState().stall === 'busy') useArrival.setState({ stall: null });
  };
  const timer = setInterval(() => {
    if (silent++ === 0) void engine().ask('pulse', null).then(heard);
    if (silent === TICKS_TO_DOUBT) {
      address = location.href;
      layWayBack();
    }
    if (silent === TICKS_TO_ASK) useArrival.setState({ stall: 'busy' });
    if (silent === TICKS_TO_STOP) stopLab();
  }, TICK_MS);
  return () => clearInterval(timer);
}

/** Has a reload, also that of a tab which the browser has ended, come back in a lab of the course instead of the same trap. */
function layWayBack(): void {
  const { lab, unknownLab, labs } = useSession.getState().view;
  const safe = lab && !isImported(lab.id) ? lab.id : labs.find(({ world }) => world !== 'empty')?.id;
  history.replaceState(null, '', (lab ?? unknownLab) && safe ? `${STOPPED}&lab=${safe}` : STOPPED);
}

/** Ends the engine with the page. */
export function stopLab(): void {
  // Nothing more can be saved: no use in asking whether to leave.
  useSession.setState({ actions: 0 });
  location.reload();
}

/** Tells of it in the page that has come back. */
export function tellOfStop(): void {
  if (!location.hash.startsWith(STOPPED)) return;
  clearAddress();
  useArrival.setState({ stall: 'stopped' });
}
