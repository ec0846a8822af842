import type { Effect } from '../../lab/effects';
import { nameIn, resourceIn } from '../../lab/effects/fact';
import { assignmentsIn } from '../edits/tokens';
import type { Inquiry } from './inquiry';
import type { Origin } from './origin';

/** A line has asked for a parameter that must go. The resource had it already, so no history leads to that line. */
export function restatement({ model }: Inquiry, { subject, key, now, was }: Effect): Origin | undefined {
  if (now !== false || !key.startsWith('parameter ')) return undefined;

  const played = model.attempts.findLast(
    ({ line, status }) =>
      status === 0 &&
      !model.vouchesFor(line) &&
      line.command.includes(` update ${resourceIn(subject)} `) &&
      assignmentsIn(line.command).some(({ name, value }) => name === nameIn(key) && value === was.now),
  );
  return played && { kind: 'set', played, isMistake: true };
}
