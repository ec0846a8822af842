import { FenceError } from './log';

const FAILURES = {
  login: 'Unable to connect/login to fencing device',
  lost: 'Connection lost',
  timedOut: 'Connection timed out',
  noState: 'Failed: Unable to obtain correct plug status or plug is not available',
  staysOn: 'Failed: Timed out waiting to power OFF',
  staysOff: 'Failed: Timed out waiting to power ON',
};

/** Ends an agent whose device has let it down. */
export function fail(failure: keyof typeof FAILURES): never {
  throw new FenceError(`${FAILURES[failure]}\n\n`);
}

/** Ends an agent that was called wrongly. */
export function misuse(text: string): never {
  throw new FenceError(text, true);
}
