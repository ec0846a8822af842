/** Each attempt from a misconception gets that explanation, and no right work gets any. */
import { MistakeError, say } from '../../text/mistake';
import type { World } from '../../world/world';
import { MISCONCEPTIONS_FILE } from '../format/files';
import type { Lab, Script } from '../format/model';
import { problemIn } from '../format/problem';
import type { Variation } from '../format/variation-schema';
import { grade } from '../grading/goals';
import { type Misconception, misconceptionsOf } from '../misconceptions/read';
import { misconceptionsIn } from '../misconceptions/recognize';
import { type Finding, findingOf } from './finding';
import { failedTrial } from './play';
import { variedScript } from './requirements/attempt';

const MISTAKES = {
  passes: () =>
    say({
      ko: ['이 오개념에 따른 오답이 통과합니다.', '검사를 추가하거나 오답을 고칩니다.'],
      en: ['an attempt from this misconception passes', 'add a check, or change the attempt'],
    }),
  notTyped: () =>
    say({
      ko: ['오답의 어느 줄에도 이 오개념의 command가 없습니다.', 'command나 오답을 고칩니다.'],
      en: ["no line of an attempt contains this misconception's command", 'correct command, or change the attempt'],
    }),
  noEffect: (id: string) =>
    say({
      ko: [`오답이 ${id} 항목에서 실패하지만 이 오개념의 조건에 맞지 않습니다.`, 'when이나 review를 고칩니다.'],
      en: [`an attempt fails ${id}, but doesn't have this effect`, 'correct when or review'],
    }),
  unlisted: (id: string) =>
    say({
      ko: [`오답이 먼저 실패하는 항목이 explains에 없습니다: ${id}`, '그 항목을 추가하거나 오답을 고칩니다.'],
      en: [`an attempt first fails ${id}, which explains doesn't list`, 'list it, or change the attempt'],
    }),
  shadowed: (line: number) =>
    say({
      ko: [`오답에 ${line}번 줄의 설명이 나옵니다.`, '조건이 더 좁은 항목을 앞에 둡니다.'],
      en: [`an attempt gets the explanation in line ${line}`, 'put the narrower entry first'],
    }),
  inRightWork: (file: string) =>
    say({
      ko: [`${file} 실행 뒤의 상태도 이 오개념의 조건에 맞습니다.`, 'when의 조건을 좁힙니다.'],
      en: [`the state after ${file} has this effect too`, 'narrow when'],
    }),
};

/** What a student is told about first: a required goal, a trial, or another goal. */
async function firstFailure(lab: Lab, world: World): Promise<{ readonly id: string } | undefined> {
  const verdicts = await grade(lab, world);
  const unmet = lab.goals.filter(({ question }, at) => !question && verdicts[at]?.verdict !== 'met');

  return unmet.find(({ level }) => level === 'required') ?? (await failedTrial(lab, world)) ?? unmet[0];
}

/** `restOf` plays a script, and lets the cluster act on it. */
export async function proveRecognized(
  misconception: Misconception,
  attempt: Variation,
  lab: Lab,
  restOf: (script: Script) => Promise<World>,
): Promise<Finding> {
  const { line, attempts, explains, isIn } = misconception;
  const place = `${MISCONCEPTIONS_FILE}:${line}, ${attempts.indexOf(attempt) + 1}`;
  const title = {
    ko: `오답에 그 오개념의 설명이 나옵니다 (${place})`,
    en: `an attempt gets its explanation (${place})`,
  };

  try {
    const script = variedScript(attempt, lab, { file: MISCONCEPTIONS_FILE, line });
    const isTyped = ({ command = '' }: Misconception) => script.steps.some((step) => step.command.includes(command));
    if (misconception.command && !isTyped(misconception)) throw new MistakeError(MISTAKES.notTyped());

    const world = await restOf(script);
    const failed = await firstFailure(lab, world);
    if (!failed) throw new MistakeError(MISTAKES.passes());
    if (!isIn(world)) throw new MistakeError(MISTAKES.noEffect(failed.id));
    if (!explains.includes(failed.id)) throw new MistakeError(MISTAKES.unlisted(failed.id));

    const shown = misconceptionsIn(lab, world, failed).find(isTyped) ?? misconception;
    if (shown !== misconception) throw new MistakeError(MISTAKES.shadowed(shown.line));

    return findingOf('misconception', title, [], { detail: `fails ${failed.id}`, goals: [failed.id] });
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return findingOf('misconception', title, [problemIn(MISCONCEPTIONS_FILE, error.mistake, line)]);
  }
}

/** `world` is the state after a script that is right. */
export function proveUnrecognized(lab: Lab, { file }: Script, world: World): Finding {
  const title = { ko: `${file}: 어떤 오개념에도 해당하지 않습니다`, en: `${file} shows no misconception` };
  const problems = misconceptionsOf(lab)
    .filter(({ isIn }) => isIn(world))
    .map(({ line }) => problemIn(MISCONCEPTIONS_FILE, MISTAKES.inRightWork(file), line));

  return findingOf('misconception', title, problems);
}
