import { isDisruption } from '../../../views/account/signs';
import { type Session, useSession } from '../../shared/state/session';
import { showTime } from './time-shown';

/** Each is a reason to control time, and has another value when there is a new one. */
const REASONS: readonly ((session: Session) => unknown)[] = [
  // A set-up powers off the machines that it removes.
  ({ history, view }) =>
    history.findLast((entry) => isDisruption(entry) && (!entry.machine || Object.hasOwn(view.machines, entry.machine)))
      ?.id,
  // A typed fault may leave no trace in the history.
  ({ view }) => view.accounts.present.findLast(({ fault }) => fault?.kind === 'command.typed')?.from,
  ({ view }) => view.clock.speed !== 1 && !view.playback && view.clock.speed + 1,
  ({ view }) => view.past !== null,
  // A puzzle is about the right moment, so it begins with pausing.
  ({ view }) => view.lab?.goals.some(({ puzzle }) => puzzle),
];

/** Shows the strip of time once it is of use. Hidden again, it returns with the next reason. */
export function showTimeWhenUseful(): void {
  let known: readonly unknown[] = [];
  const check = (session: Session, before?: Session) => {
    if (session.activity !== before?.activity) known = [];
    if (session.entering || (before?.entering === false && session.view === before.view)) return;
    const reasons = REASONS.map((reason) => reason(session));
    if (reasons.some((reason, at) => reason && reason !== known[at])) showTime();
    known = reasons;
  };
  check(useSession.getState());
  useSession.subscribe(check);
}
