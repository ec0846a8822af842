/** What a line was meant to do is a guess, until an experiment bears it out. */

import { standalone } from '../edits/edit';
import { takingBack } from '../repair/from-cure';
import { typeLines } from '../repair/typing';
import { losesCheck, standingOf } from '../subject';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Cure } from './cure';
import { withoutGuesses } from './evidence';
import type { Inquiry } from './inquiry';
import { type Link, linksOf } from './links';

/** On a route of the student's own, much is unlike the model and still right. A line is no slip if a check relies on it. */
async function isInUse(inquiry: Inquiry, cure: Cure, played: PlayedLine): Promise<boolean> {
  const { lab } = inquiry.work;
  const without = (await typeLines(lab, cure.world, takingBack(inquiry, played, cure))).at(-1)?.world;
  if (!without) return false;

  for (const goal of lab.goals)
    if (losesCheck(await standingOf({ goal }, cure.world, false), await standingOf({ goal }, without, false)))
      return true;
  return false;
}

/** A line that works as it is, once the cure has come to it, has failed for an earlier reason. */
async function withFailureTried({ work }: Inquiry, cure: Cure, link: Link): Promise<Link> {
  const { origin, step } = link;
  const before = cure.typed.find(({ line }) => line === step)?.before;
  if (origin?.kind !== 'failed' || !origin.isMistake || !before) return link;

  const [typed] = await typeLines(work.lab, before, [standalone(origin.played.line)]);
  return typed ? { ...link, origin: { ...origin, isMistake: false } } : link;
}

/** The links of a cure, in which no line that is in use is said to have done the wrong thing instead. */
export async function confirmedLinks(inquiry: Inquiry, cure: Cure): Promise<Link[]> {
  const { model } = inquiry;
  const links = linksOf(inquiry, cure);
  const suspects = links.flatMap(({ origin }) =>
    origin?.kind === 'instead' || origin?.kind === 'misplaced' ? origin.played : [],
  );

  for (const played of new Set(suspects)) {
    if (!(await isInUse(inquiry, cure, played))) continue;
    const vouchesFor = (line: Line) => line === played.line || model.vouchesFor(line);
    return confirmedLinks({ ...inquiry, model: { ...model, vouchesFor } }, cure);
  }

  const confirmed: Link[] = [];
  for (const link of links) confirmed.push(await withFailureTried(inquiry, cure, link));
  return withoutGuesses(inquiry, cure, confirmed);
}
