/** Resemblance only makes a line or a word a suspect. A card needs a fact that it wrote, or a replay. */
import { distinctBy } from '../../analysis/review/rule';
import { groupBy } from '../../kernel/group';
import { isWarning } from '../../lab/effects/principal';
import { MistakeError } from '../../text/mistake';
import { withCorrection } from '../card/correction';
import { differingValues, renamed } from '../edits/tokens';
import { nameOf } from '../line-names';
import type { Line } from '../work/line';
import type { Cure } from './cure';
import { passesAsEdited } from './edited-work';
import { isInEffect } from './history';
import type { Inquiry } from './inquiry';
import type { Link } from './links';
import type { Origin } from './origin';
import { areOtherPorts } from './similar-ports';
import { correctionOf } from './wrong-word';

type Suspect = Link & { readonly origin: Origin };

/** The line made something like what is wanted. No program complains of that, and the cure leaves it as it is. */
const isSuspect = (link: Link, cure: Cure): link is Suspect =>
  link.origin?.kind === 'instead' &&
  (link.origin.strays ?? []).every((stray) => !isWarning(stray) && isInEffect(stray, cure.world));

function withWantedName({ wanted, origin: { played, strays } }: Suspect): string | undefined {
  const names = differingValues(strays?.[0]?.key ?? '', wanted.key);
  return names && renamed(played.line.command, ...names);
}

/**
 * The work with the suspects corrected in a word, or in the name of what they made. Putting the cure's whole step in
 * their place would prove nothing, since that passes in place of any harmless line.
 */
function correctedWorks(inquiry: Inquiry, cure: Cure, suspects: readonly Suspect[]): Line[][] {
  const { lines } = inquiry.work;
  const withWord = (suspect: Suspect) => {
    const correction = correctionOf(inquiry, cure, suspect, suspect.origin);
    return correction && withCorrection(suspect.origin.played.line.command, correction);
  };

  const works = [withWord, withWantedName].map((correct) =>
    lines.map((line) => {
      const suspect = suspects.find(({ origin }) => origin.played.line === line);
      const command = (suspect && correct(suspect)) ?? line.command;
      return command === line.command ? line : { ...line, command };
    }),
  );
  const changed = works.filter((edited) => edited.some((line, at) => line !== lines[at]));
  return distinctBy(changed, (edited) => edited.map(({ command }) => command).join('\n'));
}

async function isBorneOut(inquiry: Inquiry, cure: Cure, suspects: readonly Suspect[]): Promise<boolean> {
  if (suspects.every(({ origin, wanted }) => areOtherPorts(origin.strays ?? [], wanted))) return false;

  const rest = cure.typed.map(({ line }) => line).filter((line) => !suspects.some(({ step }) => step === line));

  try {
    for (const edited of correctedWorks(inquiry, cure, suspects))
      if (await passesAsEdited(inquiry, edited, rest)) return true;
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
  }
  return false;
}

/** A suspect keeps its blame only if correcting it does the job of the cure's step. */
export async function withoutGuesses(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Promise<Link[]> {
  const suspects = links.filter((link) => isSuspect(link, cure));
  const guesses: Link[] = [];
  for (const alike of groupBy(suspects, ({ origin }) => nameOf(origin.played.line)).values())
    if (!(await isBorneOut(inquiry, cure, alike))) guesses.push(...alike);

  return links.map((link) => {
    if (guesses.includes(link)) return { ...link, origin: undefined, isUntraced: true };
    return isSuspect(link, cure) ? { ...link, isBorneOut: true } : link;
  });
}
