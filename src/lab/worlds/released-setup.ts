import type { Script } from '../format/model';

const CLOSE_PORT = 'firewall-cmd --permanent --remove-port=7788/tcp; firewall-cmd --reload';
const RECONNECT = 'drbdadm disconnect r0; drbdadm connect r0';

/**
 * Up to 1.4.0, closing the port broke DRBD's connection, and `drbd-split-brain` relied on that: its peer must not hear of the
 * parting, or it outdates its disk. Results and instructors' copies are bound to that script's hash, so it can't be edited.
 */
export function withIntendedStart(before: Script): Script {
  const steps = before.steps.map((step, at) =>
    step.command === RECONNECT && before.steps[at - 1]?.command === CLOSE_PORT
      ? { ...step, command: RECONNECT.replace('disconnect', 'disconnect --force') }
      : step,
  );
  return { ...before, steps };
}
