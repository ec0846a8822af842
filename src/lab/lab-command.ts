import { entryOf } from '../kernel/records';
import { type Completer, operandsBefore } from '../shell/completion';
import type { Process, Program } from '../shell/process';
import { recordAnswer, triesLeft } from '../simulation/answers';
import { finishWork } from '../simulation/deadline';
import type { Language, Translated } from '../text/translated';
import type { World } from '../world/world';
import { sittingOf } from './format/sitting-key';
import {
  awaitsGrading,
  countdown,
  type DisplayedGoal,
  HIDDEN,
  isConcealed,
  type LabDisplay,
  timeLeft,
  WITHHELD,
  type Withheld,
} from './grading/display';
import { fullPointsReason } from './grading/full-points';
import type { Verdict } from './grading/goals';
import type { Hint } from './grading/hint';
import { isScored, scoreOf, topicScores } from './grading/score';

/** The services that the `lab` command needs from the engine or a replay. */
export interface LabHost {
  readonly language: Language;
  /** Why the command can't be used here at all. */
  readonly refusal?: Translated;
  readonly labs: readonly { readonly id: string; readonly title: Translated }[];
  /** The open lab, or null. */
  readonly open: {
    readonly id: string;
    readonly goals: readonly DisplayedGoal[];
    display?(world: World): LabDisplay;
  } | null;
  /** Of a running exam, in ms. A replay has no real clock. */
  readonly realTimeLeft?: number;
  readonly withheld?: Withheld;
  /** The background jobs, and without a `command` the changes in crm, that a finish would leave out. */
  pendingWork?(): readonly { readonly machine: string; readonly command?: string }[];
  /** Resolves once `open` is known. */
  loaded?(): Promise<void>;
  grade(): Promise<readonly Verdict[]>;
  hint(goal: string | null, step: number): Promise<Hint | null>;
  /** Replaces the world, which ends the calling terminal. */
  start(id: string): void;
  reset(): void;
}

const messages = {
  usage: {
    ko: '사용법: lab list | lab start 실습 | lab grade | lab hint [목표] | lab answer 목표 답 | lab finish [--force] | lab reset\n',
    en: 'Usage: lab list | lab start LAB | lab grade | lab hint [GOAL] | lab answer GOAL TEXT | lab finish [--force] | lab reset\n',
  },
  noLab: {
    ko: 'lab: 열린 실습이 없습니다. lab list와 lab start를 씁니다.\n',
    en: 'lab: no lab is open; see lab list and lab start\n',
  },
  unknownLab: { ko: 'lab: 그런 실습이 없습니다: ', en: 'lab: there is no such lab: ' },
  unknownGoal: { ko: 'lab: 그런 목표가 없습니다: ', en: 'lab: there is no such goal: ' },
  noHint: { ko: '지금은 이 목표에 힌트가 필요하지 않습니다.\n', en: 'This goal needs no hint now.\n' },
  noHintAvailable: { ko: '사용할 수 있는 힌트가 없습니다.\n', en: 'No hint is available.\n' },
  noQuestion: { ko: 'lab: 그런 질문이 없습니다: ', en: 'lab: there is no such question: ' },
  answered: {
    ko: 'lab: 이미 정답을 맞힌 질문입니다.\n',
    en: 'lab: this question has already been answered correctly\n',
  },
  noTries: {
    ko: 'lab: 이 질문에는 더 이상 답할 수 없습니다.\n',
    en: 'lab: there are no tries left for this question\n',
  },
  triesLeft: { ko: '남은 횟수', en: 'Tries left' },
  timeUp: {
    ko: '시간이 끝났습니다. 그 순간의 상태로 채점했습니다.\n',
    en: 'Time is up: the machines were graded as they were then.\n',
  },
  finished: {
    ko: '작업이 끝났습니다. 그 순간의 머신을 재시작하여 채점했습니다.\n',
    en: 'The work is finished. The machines were restarted and graded as they were then.\n',
  },
  sittingOver: {
    ko: '시험이 끝났습니다. 채점은 수업 서버에서 합니다.\n',
    en: 'The exam is over. The class server grades it.\n',
  },
  notFinished: {
    ko: '이 실습은 끝낸 뒤에 채점합니다. 끝내려면 lab finish를 실행하십시오.\n',
    en: 'This lab is graded when you have finished. To finish, run: lab finish\n',
  },
  gradedLive: {
    ko: 'lab: 이 실습은 작업하는 동안 채점됩니다. lab grade를 실행하십시오.\n',
    en: 'lab: this lab is graded as you work; see lab grade\n',
  },
  pending: {
    ko: 'lab: 끝내지 않았습니다. 다음은 채점에 포함되지 않습니다.\n',
    en: 'lab: not finished, because grading would leave out:\n',
  },
  job: { ko: '백그라운드 작업 중 남은 부분:', en: 'the rest of the background job' },
  uncommitted: { ko: 'crm에서 commit하지 않은 변경 사항', en: 'changes in crm that are not committed' },
  force: {
    ko: '그래도 끝내려면 lab finish --force를 실행하십시오.\n',
    en: 'To finish anyway, run: lab finish --force\n',
  },
  recorded: { ko: '답을 기록했습니다.\n', en: 'Your answer was recorded.\n' },
  passed: { ko: '합격', en: 'Passed' },
  failed: { ko: '불합격', en: 'Not passed' },
  passMark: { ko: '합격 기준', en: 'Pass mark' },
  timeLeft: { ko: '남은 시간', en: 'Time left' },
  examCounts: {
    ko: '테스트도 통과해야 합니다. 실습 패널에서 "내 클러스터 테스트"를 누르십시오. 테스트 배점',
    en: 'The test must be passed too; press "Test my cluster" in the lab panel. Its points',
  },
  score: { ko: '점수', en: 'Score' },
  allMet: { ko: '모든 목표를 달성했습니다.\n', en: 'Every goal is met.\n' },
} as const;

const INTERRUPTED = 130;

const verdictLabels = {
  met: { ko: '완료', en: 'met' },
  unmet: { ko: '미완', en: 'unmet' },
  unsettled: { ko: '대기', en: 'not yet' },
} as const;

/** The `lab` command, which offers the lab panel's functions in a terminal, as vendors' courses do. */
export function labProgram(host: LabHost): Program {
  return async (process) => {
    const [action, operand, extra] = process.argv.slice(1);
    const { language } = host;
    if (host.refusal) return fail(process, host.refusal[language], 1);
    await host.loaded?.();
    if (action === undefined || (extra !== undefined) !== (action === 'answer'))
      return fail(process, messages.usage[language], 2);
    switch (action) {
      case 'list':
        for (const lab of host.labs) {
          const mark = host.open?.id === lab.id ? '*' : ' ';
          await process.stdout.write(`${mark} ${lab.id.padEnd(20)} ${lab.title[language]}\n`);
        }
        return 0;
      case 'start':
        if (!host.labs.some((lab) => lab.id === operand)) {
          return fail(process, `${messages.unknownLab[language]}${operand ?? ''}\n`, 1);
        }
        host.start(operand as string);
        return 0;
      case 'reset':
        host.reset();
        return 0;
      case 'grade':
        return host.open ? grade(process, host) : fail(process, messages.noLab[language], 1);
      case 'finish':
        return host.open ? finish(process, host, operand === '--force') : fail(process, messages.noLab[language], 1);
      case 'hint':
        return host.open ? hint(process, host, operand) : fail(process, messages.noLab[language], 1);
      case 'answer':
        return host.open ? answer(process, host, operand as string) : fail(process, messages.noLab[language], 1);
      default:
        return fail(process, messages.usage[language], 2);
    }
  };
}

/** Completes the verbs of `lab`, lab ids, and the open lab's goals. */
export function labCompleter(host: LabHost): Completer {
  return (context) => {
    const [action, operand] = operandsBefore(context);
    if (action === undefined) return ['answer', 'finish', 'grade', 'hint', 'list', 'reset', 'start'];
    if (operand !== undefined) return [];
    if (action === 'start') return host.labs.map(({ id }) => id);
    const fits = ({ hidden, question }: DisplayedGoal) =>
      action === 'hint' ? !hidden : action === 'answer' && question;
    return host.open?.goals.filter(fits).map(({ id }) => id) ?? [];
  };
}

async function fail(process: Process, text: string, status: number): Promise<number> {
  await process.stderr.write(text);
  return status;
}

const refuse = (process: Process, { language }: LabHost, why: Withheld) =>
  fail(process, `lab: ${WITHHELD[why][language]}\n`, 1);

const displayOf = ({ open }: LabHost, world: World): LabDisplay =>
  open?.display?.(world) ?? { goals: open?.goals ?? [] };

function verdictText({ goal: id, verdict, reason }: Verdict, display: LabDisplay, language: Language): string {
  const goal = display.goals.find((each) => each.id === id);
  const mark = `[${verdictLabels[verdict][language]}]`;
  if (goal && isConcealed(goal, verdict, display)) return `${mark} ${HIDDEN[language]}\n`;
  const head = `${mark} ${goal?.text[language] ?? id}\n`;
  if (verdict === 'met') return head;
  const lines = [reason[language]];
  if (goal?.question && !display.isOver) {
    const left = triesLeft(goal, display);
    if (left > 0) lines.push(`lab answer ${id} ${goal.question.choices.join('|') || '…'}`);
    if (Number.isFinite(left)) lines.push(`${messages.triesLeft[language]}: ${left}`);
  }
  return head + lines.map((line) => `    ${line}\n`).join('');
}

function scoreLines(display: LabDisplay, verdicts: readonly Verdict[], language: Language): string[] {
  const { goals, trials, passMark } = display;
  const { points, of, passed } = scoreOf(goals, verdicts, [], null, passMark);
  const lines = topicScores(display, verdicts).map((each) => `${each.title[language]}: ${each.points} / ${each.of}\n`);
  if (isScored(goals) || passMark !== undefined) lines.push(`${messages.score[language]}: ${points} / ${of}\n`);
  if (passMark !== undefined) lines.push(`${messages.passMark[language]}: ${passMark}%\n`);
  if (trials?.length) lines.push(`${messages.examCounts[language]}: ${scoreOf([], [], trials).of}\n`);
  else if (passMark !== undefined) lines.push(`${messages[passed ? 'passed' : 'failed'][language]}\n`);

  const reason = passMark !== undefined && fullPointsReason({ points, of, passed }, 'goal');
  if (reason && !trials?.length) lines.push(`${reason[language]}\n`);
  return lines;
}

async function grade(process: Process, host: LabHost): Promise<number> {
  const { language } = host;
  const { lab } = process.world;
  if (lab?.handedIn && sittingOf(lab.id)) {
    await process.stdout.write(messages.sittingOver[language]);
    return 0;
  }

  const verdicts = await host.grade();
  const display = displayOf(host, process.world);
  if (host.withheld && display.gradeAfterRestart && display.isOver) return refuse(process, host, host.withheld);
  const lines = awaitsGrading(display)
    ? [messages.notFinished[language]]
    : [...verdicts.map((each) => verdictText(each, display, language)), ...scoreLines(display, verdicts, language)];
  if (display.isOver) lines.push(messages[display.gradeAfterRestart ? 'finished' : 'timeUp'][language]);
  else if (display.deadline !== undefined)
    lines.push(
      `${messages.timeLeft[language]}: ${countdown(timeLeft(display.deadline, process.world.now, host.realTimeLeft))}\n`,
    );
  for (const line of lines.join('').split(/(?<=\n)/)) await process.stdout.write(line);
  const { goals, trials, passMark } = display;
  if (passMark !== undefined) return scoreOf(goals, verdicts, trials, null, passMark).passed ? 0 : 1;
  return verdicts.every(({ verdict }) => verdict === 'met') ? 0 : 1;
}

async function finish(process: Process, host: LabHost, isForced: boolean): Promise<number> {
  const hasFinish = displayOf(host, process.world).gradeAfterRestart || sittingOf(process.world.lab?.id);
  if (!hasFinish) return fail(process, messages.gradedLive[host.language], 1);
  if (host.withheld) return refuse(process, host, host.withheld);

  const pending = isForced || process.world.lab?.handedIn ? [] : (host.pendingWork?.() ?? []);
  if (pending.length > 0) {
    const { language } = host;
    const lines = pending.map(
      ({ machine, command }) =>
        `    ${machine}: ${command ? `${messages.job[language]} ${command}` : messages.uncommitted[language]}\n`,
    );
    return fail(process, messages.pending[language] + lines.join('') + messages.force[language], 1);
  }

  process.transact(finishWork);
  return grade(process, host);
}

async function answer(process: Process, host: LabHost, goal: string): Promise<number> {
  const { language } = host;
  const display = displayOf(host, process.world);
  const asked = display.goals.find(({ id, question }) => id === goal && question);
  if (!asked) return fail(process, `${messages.noQuestion[language]}${goal}\n`, 1);
  if (display.isOver) return fail(process, `lab: ${messages.timeUp[language]}`, 1);
  const judge = async () => (await host.grade()).find((each) => each.goal === goal) as Verdict;
  const text = process.argv.slice(3).join(' ');
  // A latched goal stays met, so its verdict would say nothing about another answer.
  if (asked.latched && entryOf(display.answers, goal) !== text.trim() && (await judge()).verdict === 'met')
    return fail(process, messages.answered[language], 1);
  if (triesLeft(asked, display) <= 0 && (await judge()).verdict !== 'met')
    return fail(process, messages.noTries[language], 1);
  process.transact((world) => recordAnswer(world, asked, text));
  if (awaitsGrading(display)) {
    await process.stdout.write(messages.recorded[language]);
    return 0;
  }
  const verdict = await judge();
  await process.stdout.write(verdictText(verdict, displayOf(host, process.world), language));
  return verdict.verdict === 'met' ? 0 : 1;
}

async function hint(process: Process, host: LabHost, goal: string | undefined): Promise<number> {
  const { language } = host;
  const { goals, trials = [] } = displayOf(host, process.world);
  if (goal !== undefined && ![...goals, ...trials].some((each) => each.id === goal)) {
    return fail(process, `${messages.unknownGoal[language]}${goal}\n`, 1);
  }
  // After the finish, “no hint is needed” would give a verdict away.
  if (sittingOf(process.world.lab?.id)) return fail(process, messages.noHintAvailable[language], 1);
  for (let step = 0; ; step++) {
    const next = await host.hint(goal ?? null, step);
    if (!next) {
      const isOpen = (await host.grade()).some((each) => each.verdict !== 'met' && each.goal === (goal ?? each.goal));
      await process.stdout.write(
        (isOpen ? messages.noHintAvailable : goal === undefined ? messages.allMet : messages.noHint)[language],
      );
      return 0;
    }
    // The search for this step was interrupted.
    if (next.step < step) return INTERRUPTED;
    await process.stdout.write(`${next.text[language]}\n`);
    for (const { machine, text } of [
      ...(next.lines ?? []),
      ...(next.type ? [next.type] : []),
      ...(next.thenType ?? []),
    ])
      await process.stdout.write(`    ${machine}# ${text}\n`);
    if (step + 1 >= next.steps) return 0;
  }
}
