import type { LabFiles } from '../../lab/format/files';
import type { GoalFile } from '../../lab/format/schema';
import { exemptionOf } from '../../lab/prover/unchecked';
import { fill, scriptOf, stepsOf } from '../steps';
import type { Exam } from './draw-exam';
import { checksOf, crashCheck, failoverChecks, goalsOfTask, keepGuard, POINTS } from './goals';
import type { TaskCheck } from './kind';
import { FAULT_TITLE, PASS_MARK, paperOf, TITLE } from './paper';
import { siteOfTask, solutionsOf, textOf } from './task';
import { answerOf, siteLab } from './task-lab';

/** Another task's restart may do the work of such a step. It is proved necessary in its own task's lab. */
const LOADS_A_CHANGE = /^(firewall-cmd --reload|pcs resource restart \S+|pcs cluster sync)$/;

/** Tries only what the fault has broken, so that a mistake in a task doesn't cost the repair's points too. */
function repairCheck({ cause, tasks: [{ base }] }: Exam): TaskCheck {
  if (cause.topic === 'fencing') return { fenceable: 'all' };
  if (cause.topic !== 'quorum') return { takesOver: { resource: '{{server}}', on: 'all' } };

  return crashCheck(base, '{{a}}', {
    ko: '{{a}} 노드가 다운되고 2분이 지난 뒤 서비스가 중단되어 있었습니다.',
    en: 'Two minutes after {{a}} crashed, the service was down.',
  });
}

/** The files of a paper's lab. The review of a class's paper shows no commands. */
export function examLab(exam: Exam, id: string, isForClass = false): LabFiles {
  const { tasks, cause, minutes } = exam;
  const [first] = tasks;
  const site = siteOfTask(first);
  const isOfFencing = cause.topic === 'fencing';

  const cure = cause.cure.flatMap((each) =>
    stepsOf(each.type, site).map((step) => ({ when: fill(each.while, site, step.machine), ...step })),
  );

  const repair: GoalFile = {
    id: 'fault',
    text: FAULT_TITLE,
    weight: POINTS,
    repair: cure,
    checks: checksOf([repairCheck(exam), ...failoverChecks(first)], site),
  };
  const repaired = isOfFencing
    ? ['resource fence-*', 'node fencing level']
    : ['constraint location {{group}} {{b}}', 'prefers {{b}}', 'score {{b}}', '{{b}} setting httpd'];
  const { penalty: _, ...guard } = keepGuard(tasks, repaired);
  const keep: GoalFile = { ...guard, minimumLoss: POINTS, repair: 'undo' };

  const fault = {
    goal: repair.id,
    cause: cause.id,
    topic: cause.topic,
    title: cause.title,
    explanation: textOf(first, cause.explanation),
    solution: isForClass ? [] : cure.map(({ machine, command }) => ({ machine, command })),
  };
  const answers = tasks.map(answerOf).map((answer) => (isForClass ? { ...answer, solution: [] } : answer));
  const [change = [], ...others] = tasks.map((task) => solutionsOf(task)[0] ?? []);
  // A cure of quorum restarts the cluster, and the next task needs its service back.
  const recovery = cause.topic === 'quorum' ? stepsOf('wait# 60', site) : [];
  const solution = [...change, ...cure, ...recovery, ...others.flat()];
  const exempt = new Set(solution.filter(({ command }) => LOADS_A_CHANGE.test(command)).map(exemptionOf));

  const files = siteLab({
    tasks,
    lab: {
      id,
      title: TITLE,
      duration: minutes,
      minutes,
      freeWaits: true,
      passMark: PASS_MARK,
      locked: ['faults', 'host', 'hints', 'diagnosis', 'why', 'causes', 'stress'],
      goals: [...tasks.flatMap((task) => goalsOfTask(task, true)), repair, keep],
      ...(exempt.size > 0 && { exempt: [...exempt] }),
    },
    text: paperOf(exam, isForClass),
    key: { tasks: answers, fault },
    fault: [cause.setup, cause.change].flatMap((script) => stepsOf(script ?? '', site)),
  });
  return { ...files, 'solution.sh': scriptOf(solution) };
}
