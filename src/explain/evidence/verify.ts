/**
 * Every card passes through here.
 *
 * The searches work by resemblance: a line looks like a step of the solution, a rule has the name of a parameter that
 * a cure changes, a repair makes the check pass. Each of these is usually right. A student who believes the exception
 * learns something false, and can't tell which card that was. Better guesses only move the exceptions.
 *
 * So the searches only propose, and each part of a card needs evidence of its own, or is left out:
 *
 * - What was seen is the check's own finding, and is always there. A command to see it is the check's own, or prints
 *   something else in the cured copy (seen.ts).
 * - A line is named if correcting or dropping it removes this finding, or a written misconception recognises it (lines.ts).
 * - Without such a line, nothing is derived: no fact, no note and no general rule (proven-cause.ts).
 * - A reason is given if its condition holds in this cluster, and it is about this finding (reason.ts). So is a
 *   misconception (idea.ts).
 * - A repair is offered if it removes the mistake everywhere, and adds no weakness that the model lacks (repair.ts).
 *   None of its steps may do harm (harm.ts).
 *
 * Cards are made from `Verified` alone, and only `verify` makes one. The repair comes later, since the card is shown
 * while it is looked for.
 */
import type { World } from '../../world/world';
import type { Account, Blame } from '../card/blame';
import type { Inquiry } from '../chain/inquiry';
import { withProvenLines } from './lines';
import { isProven, toldCauses } from './proven-cause';
import { type Reason, reasonFor } from './reason';
import { firstTelling, lookAtLine, type Observation, observationOf, observedAmong } from './seen';

declare const VERIFIED: unique symbol;

export interface VerifiedBlame extends Blame {
  /** Of several causes, what was seen is told with this one. */
  readonly isObserved: boolean;
  readonly reason?: Reason;
}

export interface Verified {
  readonly [VERIFIED]: true;
  readonly inquiry: Inquiry;
  readonly observation: Observation;
  /** Null if no cause is known. */
  readonly account: Omit<Account, 'blames'> | null;
  /** One for each card. */
  readonly blames: readonly VerifiedBlame[];
}

type Parts = Omit<Verified, typeof VERIFIED>;

const UNKNOWN: Blame = { kind: 'unknown', quotes: [] };

/** `cured` is the copy in which the check has passed, if there is one. */
export async function verify(inquiry: Inquiry, proposed: Account | null, cured?: World): Promise<Verified> {
  const proven = proposed && (await withProvenLines(inquiry, proposed, cured));
  const causes = proven ? toldCauses(proven.blames) : [UNKNOWN];
  const isOnly = (proven?.blames ?? causes).length === 1;

  const observation = await observationOf(inquiry, causes, cured);
  const observed = observedAmong(causes, observation);

  const blames: VerifiedBlame[] = [];
  for (const blame of causes) {
    const isObserved = blame === observed;
    const reason = reasonFor(blame, { inquiry, cured, observation: isObserved ? observation : undefined, isOnly });

    const own = isProven(blame) ? [reason?.look, blame.look] : [];
    const looks = observation.look ? own : [...own, blame.look, lookAtLine(inquiry, blame)];
    const look = blame.isDiagnosed ? blame.look : await firstTelling(looks, inquiry, cured);
    blames.push({ ...blame, look, isObserved, reason });
  }

  const parts: Parts = { inquiry, observation, account: proven && withoutBlames(proven), blames };
  return parts as Verified;
}

const withoutBlames = ({ blames: _, ...account }: Account) => account;
