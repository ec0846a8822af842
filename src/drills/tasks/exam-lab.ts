import type { LabFiles } from '../../lab/format/files';
import type { GoalFile } from '../../lab/format/schema';
import { inBoth, type Translated } from '../../text/translated';
import { scriptOf, stepsOf } from '../steps';
import type { Exam } from './draw-exam';
import { checksOf, failoverChecks, goalsOfTask, keepGuard, POINTS } from './goals';
import { siteOfTask, solutionsOf, textOf } from './task';
import { answerOf, siteLab } from './task-lab';
import { appendixOf, paragraphs, requestOf } from './text';

const PASS_MARK = 70;
/** The percentage that damage costs. It takes even a perfect paper below the pass mark. */
const PENALTY = 50;

const TITLE = { ko: '실기 시험', en: 'Practical exam' };
const FAULT_TITLE = { ko: '숨은 결함 찾기', en: 'Find the hidden fault' };

const FAULT_REQUEST = {
  ko: '최근의 어떤 변경 때문에 {{service}}의 다음 페일오버가 제대로 되지 않을 수 있습니다. 원인을 찾아 고치십시오. 노드가 다운되어도 서비스가 복구되어야 하고, 어느 노드든 서비스를 넘겨받을 수 있어야 합니다. 서비스를 옮겨서 시험하는 다른 과제도 이 결함 때문에 실패할 수 있습니다.',
  en: 'A recent change has put the next failover of the {{service}} at risk. Find it and repair it. The service must survive the crash of its node, and every node must be able to take it over. Until then, other tasks that depend on moving the service may fail too.',
};

const FIRST = {
  ko: '**이 과제를 먼저 하십시오. 이 변경이 적용될 때까지 서비스를 중단하거나 옮기면 안 됩니다.** 그 뒤에는 중단해도 됩니다.',
  en: '**Do this first: until this change is in effect, the service must not stop or move.** After that, outages are allowed.',
};

/** The files of a paper's lab. The review of a class's paper shows no commands. */
export function examLab(exam: Exam, id: string, isForClass = false): LabFiles {
  const { tasks, cause, minutes } = exam;
  const [first] = tasks;
  const site = siteOfTask(first);
  const isOfFencing = cause.topic === 'fencing';

  const repair: GoalFile = {
    id: 'fault',
    text: FAULT_TITLE,
    weight: POINTS,
    checks: checksOf(
      [
        isOfFencing ? { fenceable: 'all' } : { takesOver: { resource: '{{server}}', on: 'all' } },
        ...failoverChecks(first),
      ],
      site,
    ),
  };
  const repairs = isOfFencing
    ? { mayChange: ['resource fence-*', 'node fencing level'], mayAdd: ['fence-device'] }
    : { mayChange: ['constraint location {{group}} {{b}}', 'prefers {{b}}', 'score {{b}}', '{{b}} setting httpd'] };
  const keep = { ...keepGuard(tasks, repairs), penalty: PENALTY };

  const cure = cause.cure.flatMap(({ type }) => stepsOf(type, site));
  const fault = {
    goal: repair.id,
    cause: cause.id,
    topic: cause.topic,
    title: cause.title,
    explanation: textOf(first, cause.explanation),
    solution: isForClass ? [] : cure,
  };
  const answers = tasks.map(answerOf).map((answer) => (isForClass ? { ...answer, solution: [] } : answer));
  const [change = [], ...others] = tasks.map((task) => solutionsOf(task)[0] ?? []);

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
    },
    text: paperOf(exam),
    key: { tasks: answers, fault },
    fault: stepsOf(cause.change ?? '', site),
  });
  return { ...files, 'solution.sh': scriptOf([...change, ...cure, ...others.flat()]) };
}

function paperOf({ tasks, minutes }: Exam): Translated {
  const heading = (at: number, title: Translated) => inBoth((language) => `## ${at + 1}. ${title[language]}`);
  const count = tasks.length + 1;
  const lead = {
    ko: `# ${TITLE.ko}\n\n제한 시간은 문제지를 연 때부터 **${minutes}분**입니다. 과제는 ${count}개, 배점은 각 ${POINTS}점이고 **${PASS_MARK}%** 이상이면 합격입니다. 힌트와 부분 점수는 없으며, 매뉴얼 페이지는 볼 수 있습니다. 시스템 정보와 규칙은 맨 끝에 있습니다. 규칙을 어기면 점수의 ${PENALTY}%를 잃습니다. 다시 응시하면 그 사실이 결과에 기록됩니다.`,
    en: `# ${TITLE.en}\n\nThe time limit is **${minutes} minutes** from when the paper opens. Each of the ${count} tasks is worth ${POINTS} points, and **${PASS_MARK}%** passes. There are no hints and no partial points. Manual pages are available. The system and the rules are described at the end. Breaking a rule costs ${PENALTY}% of your points. If you sit this paper again, your result says so.`,
  };

  return paragraphs(
    lead,
    ...tasks.flatMap((task, at) => [heading(at, task.kind.title), requestOf(task), ...(at === 0 ? [FIRST] : [])]),
    heading(tasks.length, FAULT_TITLE),
    textOf(tasks[0], FAULT_REQUEST),
    appendixOf(tasks[0]),
  );
}
