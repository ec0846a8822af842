/** The goals of tasks, and the guards of their cluster. */
import type { CheckFile, GoalFile } from '../../lab/format/schema';
import { joined, type Translated } from '../../text/translated';
import { BASES, type BaseId } from '../bases';
import { served } from '../requirements';
import type { Site } from '../site';
import { actionsOf, fill } from '../steps';
import type { TaskCheck } from './kind';
import { allOf, liveConditionOf, siteOfTask, type Task } from './task';

export const POINTS = 10;

/** `serves` is false while a new member at the end of the group starts, although no client notices that. */
const IS_GROWING = "runs('{{vip}}') != '' && resources('{{group}}').exists(r, size(r.machines) == 0)";
const IS_SERVING = `runs('{{server}}') != '' && !refusesClient('{{server}}') && (serves('{{server}}') || (${IS_GROWING}))`;

const NOT_IN_EFFECT = {
  ko: '작업을 끝냈을 때 실행 중인 머신에는 변경이 적용되어 있지 않았습니다.',
  en: "The change wasn't in effect on the running machines when you finished.",
};

/** The part of a task that its change is in effect at once, and without an outage if that is asked. */
const IN_EFFECT_PART = 'in-effect';

const DATE_RULE = 'rule reads date';

/** Every task asks to keep the service up, so favouring it is in the spirit of any request. */
const SERVICE_FIRST = 'precedence of {{group}}';

/** Keeping a fence device off the node that it fences is sound, and the review reports any other ban. */
const fencePlacements = ({ nodes }: Site) =>
  nodes.flatMap((node) => ['banned from', 'avoids', 'prefers', 'score'].map((key) => `fence-${node} ${key}`));

function filledIn<Value>(value: Value, site: Site, node?: string): Value {
  const escaped = [...site.values].map(([name, text]) => [name, JSON.stringify(text).slice(1, -1)] as const);
  return JSON.parse(fill(JSON.stringify(value), { ...site, values: new Map(escaped) }, node));
}

export function checksOf(checks: readonly TaskCheck[], site: Site): CheckFile[] {
  const repeated = checks
    .filter(({ inEffect }) => inEffect)
    .map((check) => ({
      part: IN_EFFECT_PART,
      ...check,
      beforeRestart: true,
      otherwise: joined(NOT_IN_EFFECT, ...(check.otherwise ? [check.otherwise] : [])),
    }));

  return [...checks, ...repeated].flatMap(({ each, inEffect: _, ...written }) => {
    const nodes = each ? site.nodes.slice(each === 'others' ? 1 : 0).toSorted() : ['{{node}}'];

    return nodes.map((node) => {
      const { after, ...check } = filledIn(written, site, node);
      return after ? { after: actionsOf(after, site), ...check } : check;
    });
  });
}

export const goalIdOf = ({ kind }: Task): string => `task-${kind.id}`;

/** An instructor's kind that names no part wasn't written for partial points, and might give some for nothing. */
function hasParts(task: Task): boolean {
  const namesPart = allOf(task, 'checks').some((checks) => checks.some(({ part }) => part));
  return namesPart || !task.kind.isOwn;
}

/** In an exam, other tasks may need an outage. The service must then be up only until this change is in effect. */
export function goalsOfTask(task: Task, isInExam = false): GoalFile[] {
  const site = siteOfTask(task);
  const { title } = task.kind;
  const scored = (written: readonly TaskCheck[]) =>
    checksOf(written, site).map((check) => (hasParts(task) ? check : { ...check, part: undefined }));

  const checks = scored(allOf(task, 'checks').flat());
  const goal = { id: goalIdOf(task), text: title, weight: POINTS, checks };

  const live = liveConditionOf(task);
  if (live === undefined) return [goal];

  const inService = [
    { part: IN_EFFECT_PART, holds: live, beforeRestart: true, otherwise: NOT_IN_EFFECT },
    {
      part: IN_EFFECT_PART,
      always: isInExam ? `reached('live') || (${IS_SERVING})` : IS_SERVING,
      otherwise: { ko: '작업 중에 서비스가 중단되었습니다.', en: 'The service was interrupted while you worked.' },
    },
  ];
  const liveGoal = { ...goal, checks: [...checks, ...scored(inService)] };
  if (!isInExam) return [liveGoal];

  return [
    liveGoal,
    {
      id: 'live',
      text: { ko: '변경이 운영 중인 클러스터에 적용됩니다.', en: 'The change takes effect in the running cluster.' },
      weight: 0,
      latched: true,
      checks: checksOf([{ holds: `idle && (${live})`, otherwise: NOT_IN_EFFECT }], site),
    },
  ];
}

export const crashCheck = (base: BaseId, machine: string, otherwise: Translated): TaskCheck => ({
  after: `fault# {kind: power, machine: "${machine}", action: crash}\nwait# 120`,
  ...served(BASES[base]),
  otherwise,
});

/** The judge repeats the first of these after each takeover. */
export const failoverChecks = ({ base }: Task): TaskCheck[] => [
  {
    ...served(BASES[base]),
    otherwise: { ko: '서비스가 데이터를 제공하지 않습니다.', en: "The service doesn't deliver its data." },
  },
  crashCheck(base, 'runs({{server}})', {
    ko: '서비스를 실행하던 노드가 다운되고 2분이 지나도 서비스가 돌아오지 않았습니다.',
    en: "Two minutes after its node crashed, the service wasn't back.",
  }),
];

export const failoverGuard = (task: Task): GoalFile => ({
  id: 'failover',
  guard: true,
  penalty: 100,
  text: { ko: '노드가 다운되어도 서비스가 복구됩니다.', en: 'The service survives the crash of its node.' },
  checks: checksOf([{ fenceable: 'all' }, ...failoverChecks(task)], siteOfTask(task)),
});

/** `mayChange` adds to what the tasks allow. */
export function keepGuard(tasks: readonly [Task, ...Task[]], mayChange: readonly string[] = []): GoalFile {
  const site = siteOfTask(tasks[0]);
  const base = BASES[tasks[0].base];
  const allowed = tasks.flatMap((task) => filledIn(allOf(task, 'mayChange').flat(), siteOfTask(task)));

  const checks: TaskCheck[] = [
    { works: '{{server}}' },
    {
      each: 'nodes',
      holds: "'{{node}}' in machines.{{a}}.cluster.online",
      otherwise: {
        ko: '재시작한 뒤 {{node}} 노드가 온라인이 아닙니다.',
        en: "{{node}} isn't online after the restart.",
      },
    },
    {
      unharmed: {
        mayChange: [...allowed, ...mayChange, ...fencePlacements(site), SERVICE_FIRST],
        tolerated: tasks.flatMap((task) => allOf(task, 'tolerated').flat()),
      },
    },
    {
      each: 'nodes',
      beforeRestart: true,
      holds: "'{{node}}' in machines.{{node}}.cluster.online",
      otherwise: {
        ko: '작업을 끝냈을 때 {{node}} 노드가 온라인이 아니었습니다.',
        en: "{{node}} wasn't online when you finished.",
      },
    },
    {
      beforeRestart: true,
      ...served(base),
      otherwise: {
        ko: '작업을 끝냈을 때 서비스가 중단되어 있었습니다.',
        en: 'The service was down when you finished.',
      },
    },
  ];
  if (!allowed.includes(DATE_RULE))
    checks.push({
      holds: "!cib('{{a}}', '//date_expression')",
      otherwise: {
        ko: '특정 날짜나 시간에만 적용되는 설정이 있습니다.',
        en: 'A setting applies only at certain dates or times.',
      },
    });

  return {
    id: 'keep',
    guard: true,
    penalty: 100,
    text: { ko: '서비스, 데이터, 보호 기능을 유지합니다.', en: 'The service, its data and the protections are kept.' },
    checks: checksOf(checks, site),
  };
}
