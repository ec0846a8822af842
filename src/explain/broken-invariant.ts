/** What must always hold stays broken once it has failed, so the only way out is to go back. This finds where to. */
import type { Blame } from './blame';
import type { Inquiry } from './inquiry';
import { MESSAGES } from './messages';
import { failureIn } from './subject';
import { isCommand, isWait } from './work/line';
import { cameToRest, type PlayedLine } from './work/replay';

/** The last change before the breach, if the cluster comes to rest unharmed before it and harmed after it. */
export async function breachBehind({ work, check }: Inquiry): Promise<Blame | undefined> {
  if (!('behaviour' in check) || check.invariant === undefined) return undefined;

  let suspect: PlayedLine | undefined;
  for (const played of work.played) {
    if (played.hasEffect && isCommand(played.line) && !isWait(played.line)) suspect = played;
    if (await failureIn(check, played.after)) break;
  }
  if (!suspect) return undefined;

  const before = await failureIn(check, await cameToRest(work.lab, suspect.started));
  const after = await failureIn(check, await cameToRest(work.lab, suspect.after));
  if (before || !after) return undefined;

  return { label: after.reason, quotes: [{ line: suspect.line }], fact: MESSAGES.heldBefore };
}
