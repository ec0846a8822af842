/** The sentence on how the student's line leads to a failure. */
import { type Cause, keyOf } from '../analysis/diagnosis/cause';
import { worldFacts } from '../analysis/facts/world-facts';
import { holds } from '../lab/expressions/predicate';
import type { Lab } from '../lab/format/model';
import type { Failure } from '../lab/grading/failure';
import type { Translated } from '../text/translated';
import type { World } from '../world/world';
import { type Edit, newLinesOf } from './edits/edit';
import { namesIn, verbOf } from './edits/tokens';
import { diagnosisOf } from './observation';
import { saveOf } from './work/saves';

/** Words of commands that any sentence may have. */
const COMMON = /^(add|all|and|create|enable|etc|for|force|from|node|not|now|start|the|then|wait|with|yes)$/;

/** The commands that can keep a resource off a node, by the kind of cause. After others, a ban is only a consequence. */
const BANNING: Partial<Record<Cause['kind'], RegExp>> = {
  banned: /\b(location|colocation|move|ban|clear|symmetric-cluster)\b/,
  colocated: /\bcolocation\b/,
};

/** A constraint names resources, but so does all else that befalls them once it has misplaced them. */
const ON_CONSTRAINTS = /constraint|order|colocat|location|prefer|score|before|after|first|wait|together|same node/i;

/** The wrong and the right commands. Of a saved file, only its path and what is changed. */
function commandsOf(edit: Edit): string[] {
  const { line, before, word } = edit;
  return [line ?? [], before ?? [], newLinesOf(edit)].flat().map(({ command }) => {
    const path = saveOf(command)?.path;
    return path === undefined ? command : `cat ${path} ${word?.from ?? ''} ${word?.to ?? ''}`;
  });
}

/** Whether a sentence, with the commands that it recommends, names what an edit works on, or uses the same tool. */
function isAbout(edit: Edit, { machines }: World, text: Translated, advice: readonly (string | undefined)[]): boolean {
  const advised = advice.flatMap((each) => each?.split(/ *(?:;|&&|\n) */) ?? []);
  const said = new Set(namesIn([text.en, ...advised].join(' ')));
  const isTelling = (name: string) =>
    name.length > 2 && !COMMON.test(name) && !Object.hasOwn(machines, name.split('.')[0] as string);
  return commandsOf(edit).some((command) => {
    const verb = verbOf(command);
    if (verb.startsWith('pcs constraint') && !ON_CONSTRAINTS.test(text.en)) return false;
    const operands = namesIn(command).filter((name) => isTelling(name) && !verb.split(' ').includes(name));
    return operands.some((name) => said.has(name)) || advised.some((each) => verbOf(each) === verb);
  });
}

/**
 * A cause of the diagnosis, an author's hint, or a finding of the review. It must be true of the student's world and not of
 * the corrected one. So is every remote consequence of the mistake, so it must also be about what the edit changes.
 */
export async function mechanismOf(
  lab: Lab,
  goal: string | undefined,
  failure: Failure,
  edit: Edit,
  [world, corrected]: readonly [World, World],
): Promise<Translated | undefined> {
  const isRelated = ({ kind, text, fix, look, commands = [] }: Cause) =>
    commandsOf(edit).some((command) => BANNING[kind]?.test(command) ?? true) &&
    isAbout(edit, world, text, [fix?.text, look?.text, ...commands.map((each) => each.text)]);
  const gone = (before: readonly Cause[], after: readonly Cause[]) =>
    before.find((cause) => !after.some((other) => keyOf(other) === keyOf(cause) && other.machine === cause.machine));
  const diagnosis = (await diagnosisOf(failure, world)).filter(isRelated);
  const diagnosed = diagnosis.length > 0 && gone(diagnosis, await diagnosisOf(failure, corrected));
  if (diagnosed) return diagnosed.text;

  const fitsOnlyNow = lab.hints.find(
    ({ when, goal: own }) =>
      own === goal && when && holds(when, worldFacts(world), world) && !holds(when, worldFacts(corrected), corrected),
  );
  if (fitsOnlyNow && isAbout(edit, world, fitsOnlyNow.diagnosis, [fitsOnlyNow.command?.type]))
    return fitsOnlyNow.diagnosis;

  const { reviewCluster } = await import('../analysis/review/index');
  return gone(reviewCluster(world).findings.filter(isRelated), reviewCluster(corrected).findings)?.text;
}
