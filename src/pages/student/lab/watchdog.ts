import { engine } from '../../shared/state/engine';
import { sessionActions, useSession } from '../../shared/state/session';
import { clearUrlFragment, isImported, useImportState } from './import-state';

/**
 * The last resort against an imported lab that hangs the engine. The engine limits a lab's commands step by step, but
 * if a bug makes a single step run forever, only the page can stop it. The watchdog
 * counts ticks rather than elapsed time, so that a laptop's sleep doesn't trigger it.
 */

const TICK_MS = 1_000;
const TICKS_TO_RECOVERY_URL = 3;
const TICKS_TO_ASK = 15;
const TICKS_TO_STOP = 120;

const STOPPED = '#stopped';

/** Starts the watchdog and returns a function that stops it. */
export function watchEngine(): () => void {
  let silentTicks = 0;
  let originalUrl = location.href;
  const onResponse = () => {
    silentTicks = 0;
    if (location.hash.startsWith(STOPPED)) history.replaceState(null, '', originalUrl);
    if (useImportState.getState().stall === 'busy') useImportState.setState({ stall: null });
  };
  const timer = setInterval(() => {
    if (silentTicks++ === 0) void engine().ask('pulse', null).then(onResponse);
    if (silentTicks === TICKS_TO_RECOVERY_URL) {
      originalUrl = location.href;
      setRecoveryUrl();
    }
    if (silentTicks === TICKS_TO_ASK) useImportState.setState({ stall: 'busy' });
    if (silentTicks === TICKS_TO_STOP) stopLab();
  }, TICK_MS);
  return () => clearInterval(timer);
}

/** Points the URL at a built-in lab, so that a reload or a restored tab doesn't open the hanging lab again. */
function setRecoveryUrl(): void {
  const { lab, unknownLab, labs } = useSession.getState().view;
  const safe = lab && !isImported(lab.id) ? lab.id : labs.find(({ world }) => world !== 'empty')?.id;
  history.replaceState(null, '', (lab ?? unknownLab) && safe ? `${STOPPED}&lab=${safe}` : STOPPED);
}

/** Stops the engine by reloading the page. */
export function stopLab(): void {
  // Nothing more can be saved, so suppress the unsaved-changes prompt.
  sessionActions.allowLeaving();
  location.reload();
}

/** After the reload, tells the user that the lab was stopped. */
export function reportStoppedLab(): void {
  if (!location.hash.startsWith(STOPPED)) return;
  clearUrlFragment();
  useImportState.setState({ stall: 'stopped' });
}
