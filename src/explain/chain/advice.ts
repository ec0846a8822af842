/** A cure is typed after the work, so it doesn't prove that changing a word of the work would do. A replay does. */
import { distinctBy } from '../../analysis/review/rule';
import { type Correction, withCorrection } from '../card/correction';
import { standalone } from '../edits/edit';
import { nameOf } from '../line-names';
import { lineOn, stepsOf } from '../repair/typing';
import { experiment } from '../work/experiment';
import type { Line } from '../work/line';
import type { Cure } from './cure';
import { passesAsEdited } from './edited-work';
import type { Inquiry } from './inquiry';
import type { Link } from './links';
import { correctionOf } from './wrong-word';

const ADVICE_MAX = 2;

/** A change to one of the student's lines. */
export interface Advice extends Correction {
  readonly line: Line;
}

/** The cause on a failure's other card, and the commands that cure it. */
interface OtherCause {
  readonly links?: readonly Link[];
  readonly steps?: readonly Line[];
}

const changeOf = ({ from, to }: Correction) => `${from}\n${to}`;

/** Advice to move a setting also says to remove it, which matters if the resource had one from the start. */
const removalFor = ({ line, isOwner }: Advice): Line[] =>
  isOwner ? [lineOn(line.machine, line.command.replace(/=\S+/, '='))] : [];

const levelOf = (command: string) => /\blevel add (\d+ \S+) /.exec(command)?.[1];

/** A second `level add` doesn't replace the first, so the devices of both would be used. */
function doublesLevel({ work }: Inquiry, advice: Advice): boolean {
  const level = levelOf(withCorrection(advice.line.command, advice));
  return level !== undefined && work.lines.some((line) => line !== advice.line && levelOf(line.command) === level);
}

async function passesWith(inquiry: Inquiry, advice: readonly Advice[], otherSteps: readonly Line[]): Promise<boolean> {
  const edited = inquiry.work.lines.map((line) => {
    const own = advice.filter((each) => each.line === line);
    const command = distinctBy(own, changeOf).reduce(withCorrection, line.command);
    return command === line.command ? line : { ...line, command };
  });
  if (advice.some(({ line }) => edited.includes(line))) return false;

  return passesAsEdited(inquiry, edited, [...advice.flatMap(removalFor), ...otherSteps]);
}

/** The student's own failed attempts at these steps, which they would type again after a correction. */
function retriesFor({ work }: Inquiry, steps: readonly Line[]): Line[] {
  return steps.flatMap((step) => {
    const last = work.played.findLast(({ line }) => line.machine === step.machine && nameOf(line) === nameOf(step));
    return last && last.status !== 0 ? standalone(last.line) : [];
  });
}

/** What a card would advise. A slip that several lines share is corrected in all of them. */
function proposedAdvice(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Advice[] {
  const advice = links.flatMap((link) => {
    const { origin } = link;
    const correction = origin && correctionOf(inquiry, cure, link, origin);
    return origin && correction ? { ...correction, line: origin.played.line } : [];
  });
  if (advice[0]?.line !== links[0]?.origin?.played.line) return [];

  const shown = [...new Set(advice.map(changeOf))].slice(0, ADVICE_MAX);
  return advice.filter((each) => shown.includes(changeOf(each)));
}

/** The changes for one card, if the check passes with exactly these and with the `other` card's cause removed. Otherwise none. */
export async function confirmedAdvice(
  inquiry: Inquiry,
  cure: Cure,
  links: readonly Link[],
  other: OtherCause,
): Promise<Advice[]> {
  const advice = proposedAdvice(inquiry, cure, links);
  const [first, second] = distinctBy(advice, changeOf);
  if (!first || advice.some((each) => doublesLevel(inquiry, each))) return [];

  const otherAdvice = proposedAdvice(inquiry, cure, other.links ?? []);
  const rest = cure.typed.map(({ line }) => line).filter((line) => !links.some(({ step }) => step === line));
  const otherSteps = stepsOf(rest).flatMap((step) =>
    step.some((line) => other.steps?.includes(line)) ? step : retriesFor(inquiry, step),
  );

  const isEnough = async (edits: readonly Advice[]) =>
    (otherAdvice.length > 0 && (await passesWith(inquiry, [...edits, ...otherAdvice], retriesFor(inquiry, rest)))) ||
    passesWith(inquiry, edits, otherSteps);

  return experiment([], async () => {
    // A cure that retypes a line may also change a word that was fine.
    const firstAlone = advice.filter((each) => changeOf(each) === changeOf(first));
    if (second?.line === first.line && (await isEnough(firstAlone))) return [first];

    return (await isEnough(advice)) ? distinctBy(advice, changeOf) : [];
  });
}
