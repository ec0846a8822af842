/** What a hint's command has to do with the finding and the cause that stand above it. */
import { type Command, keyOf } from '../analysis/diagnosis/cause';
import { type Advice, tried } from '../lab/grading/advice';
import { misconceptionsIn } from '../lab/misconceptions/recognize';
import type { World } from '../world/world';
import type { Cause, Explanation } from './explanation';
import type { Inquiry } from './inquiry';
import { diagnosisOf } from './seen/diagnosis';
import { failureIn, isCostly } from './subject';
import { hasValue, namesIn } from './words/tokens';

/** A short word, such as `30s`, may be there for another reason. */
const NAME_LENGTH_MIN = 4;
const REMOVES = /\b(delete|del|\w*remove|rm|mv|sed|umount)\b/;
/** A longer command does more than a cause's last sentence tells. */
const TOLD_LINES_MAX = 2;

const lineCount = ({ text }: Command) => text.split('\n').length;

/** The names that a slip's correction brings in. */
const meantNames = ({ lines, corrected }: Cause): string[] =>
  corrected.flatMap(({ text }) => namesIn(text)).filter((name) => !lines.some(({ text }) => hasValue(text, name)));

/** A hint takes the student's names as they are, and so may build on the very word that the card calls a slip. */
function buildsOnSlip(command: Command, cause: Cause): boolean {
  if (REMOVES.test(command.text)) return false;

  const right = cause.corrected.flatMap(({ text }) => namesIn(text));
  const wrong = cause.lines.flatMap(({ word }) => namesIn(word ?? '')).filter((name) => !right.includes(name));
  const meant = meantNames(cause);
  const uses = (name: string) => hasValue(command.text, name);
  return meant.length > 0 && !meant.some(uses) && wrong.some((name) => name.length >= NAME_LENGTH_MIN && uses(name));
}

/** The card has a slip and its correction, which it withholds for a password. */
const advisesWord = ({ cause, cards: [card] }: Explanation): boolean =>
  Boolean(cause?.corrected.length) && card?.note?.en !== card?.fact?.en;

function appliesCorrection(command: Command, cause: Cause): boolean {
  const meant = meantNames(cause);
  return lineCount(command) === 1 && meant.length > 0 && meant.every((name) => hasValue(command.text, name));
}

/** A hint without `when` knows nothing of the student's work. Under a proven slip, it would blame or rebuild what is right. */
export function fitsSlip({ command, ladder }: Advice, explanation: Explanation): boolean {
  const { cause } = explanation;
  if (!cause?.corrected.length) return true;
  if (command && buildsOnSlip(command, cause)) return false;

  const isCatchAll = ladder !== undefined && !ladder.when;
  return !isCatchAll || !advisesWord(explanation) || (command !== null && appliesCorrection(command, cause));
}

/** Whether the cluster's first diagnosis of the finding is still there in a later world. */
export async function keepsDiagnosis({ failure, graded }: Inquiry, after: World): Promise<boolean> {
  const [first] = await diagnosisOf(failure, graded);
  return first !== undefined && (await diagnosisOf(failure, after)).some((each) => keyOf(each) === keyOf(first));
}

/** `told`: the command does what the cause advises. `partial`: the cause and the failure are both left. */
export type Bearing = 'told' | 'partial' | undefined;

export async function bearingOf(
  commands: readonly Command[],
  explanation: Explanation,
  inquiry: Inquiry,
  world: World,
): Promise<Bearing> {
  const { cause, subject, cards } = explanation;
  const [command] = commands;
  if (!cause || !command) return undefined;
  if (cause.corrected.length > 0)
    return advisesWord(explanation) && appliesCorrection(command, cause) ? 'told' : undefined;

  const { work, check } = inquiry;
  const idea = misconceptionsIn(work.lab, world, subject).find(({ text }) => text.en === cards[0]?.rule?.en);
  let after: World | null = world;
  for (const each of commands) after &&= await tried(work.lab, after, each);
  if (!after) return undefined;
  if (idea && !idea.isIn(after)) return lineCount(command) <= TOLD_LINES_MAX ? 'told' : undefined;
  if (isCostly(check) && !inquiry.failure.symptom) return undefined;

  const isLeft = idea !== undefined || (cause.kind === 'refused' && (await keepsDiagnosis(inquiry, after)));
  return isLeft && (await failureIn(check, after))?.reason.en === inquiry.failure.reason.en ? 'partial' : undefined;
}
