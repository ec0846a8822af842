/**
 * The implicit orderings of primitives, groups, clones and bundles, as observed with `crm_simulate -a -D`. Each rule
 * selects pairs of resources and lists the tasks to order between them.
 */

import type { Bundle, Clone, Group, Primitive, Resource } from '../model/resource';
import type { Phase, Task } from '../model/task';
import type { Implication } from './action';
import { type Draft, step } from './draft';
import { phasesOf } from './milestones';
import { END, notificationTasks } from './phases';

/** An ordering between a task of a pair's first resource and a task of its second, followed by the implications. */
type Row = readonly [own: Task, side: 'before' | 'after', other: Task, ...Implication[]];

type Pair = readonly [Resource | null, Resource | null];

interface Rule<Subject> {
  /** The resource pairs that the rule applies to. Pairs that contain null are skipped. */
  readonly pairs: (subject: Subject, draft: Draft) => readonly Pair[];
  readonly rows: readonly Row[];
}

const itself = (resource: Resource): Pair[] => [[resource, resource]];
const withParts = (whole: Resource): Pair[] => whole.children.map((part) => [whole, part]);
const neighbours = (resources: readonly Resource[]): Pair[] =>
  resources.slice(1).map((later, at) => [resources[at] as Resource, later]);

const only =
  <Subject>(holds: (subject: Subject) => boolean, pairs: Rule<Subject>['pairs']): Rule<Subject>['pairs'] =>
  (subject, draft) =>
    holds(subject) ? pairs(subject, draft) : [];

/** Rows that place a child's actions between its parent's begin and end pseudo-actions for these phases. */
const enclosing = (...phases: Phase[]): Row[] =>
  phases.flatMap((phase): Row[] => [
    [phase, 'before', phase, 'opens'],
    [END[phase], 'after', phase, 'closes'],
  ]);

const ACTIVITY = enclosing('start', 'stop');
const PROMOTION = enclosing('promote', 'demote');

const chain = (...tasks: Task[]): Row[] => tasks.slice(1).map((task, at) => [tasks[at] as Task, 'before', task]);

/** Every pair of phases in execution order, so that the order holds whichever phases a transition contains. */
const PHASE_PAIRS = (['demote', 'stop', 'start', 'promote'] as const).flatMap((earlier, at, all) =>
  all.slice(at + 1).map((later) => [earlier, later] as const),
);

const PHASES_IN_TURN = PHASE_PAIRS.flatMap(([earlier, later]) => chain(END[earlier], later));

const NOTIFICATIONS: readonly Row[] = [
  ...(Object.keys(END) as Phase[]).flatMap((phase) => {
    const [pre, preDone, post, postDone] = notificationTasks(phase);
    return [...chain(pre, preDone, phase), ...chain(preDone, post), ...chain(END[phase], post, postDone)];
  }),
  ...PHASE_PAIRS.flatMap(([earlier, later]) => chain(notificationTasks(earlier)[3], notificationTasks(later)[0])),
];

const BEGINNING_AND_END: readonly Row[] = [
  ['start', 'before', 'running', 'gates'],
  ['stop', 'before', 'stopped', 'insists'],
];

const hasPromotion = (resource: Group | Clone | Bundle): boolean => phasesOf(resource).length > 2;

const PRIMITIVE: readonly Rule<Primitive>[] = [
  {
    pairs: only(({ unmanaged, blocked }) => !unmanaged || blocked, itself),
    rows: [['stop', 'before', 'start', 'triggers', 'restarts']],
  },
  {
    pairs: itself,
    rows: [
      ['demote', 'before', 'stop', 'demands'],
      ['start', 'before', 'promote', 'gates'],
    ],
  },
  { pairs: only(({ parent }) => parent !== null && parent.kind !== 'group', itself), rows: chain('demote', 'promote') },
  {
    pairs: (content) => [[content.container, content]],
    rows: [
      ['start', 'before', 'start', 'triggers', 'gates'],
      ['stop', 'after', 'stop', 'yields'],
    ],
  },
  {
    pairs: only(
      ({ remoteNode, parent }) => remoteNode !== null && parent === null,
      (connection, draft) => (draft.find(connection.container, 'probe') ? [[connection.container, connection]] : []),
    ),
    rows: [['probe', 'before', 'stop']],
  },
];

const isActive = ({ status }: Primitive): boolean => status.activeOn.length > 0;

const GROUP: readonly Rule<Group>[] = [
  { pairs: itself, rows: [...BEGINNING_AND_END, ...chain('stopped', 'start'), ...chain('demote', 'promote')] },
  { pairs: withParts, rows: ACTIVITY },
  { pairs: only(hasPromotion, withParts), rows: PROMOTION },
  {
    pairs: only(
      ({ ordered }) => ordered,
      ({ children }) => neighbours(children),
    ),
    rows: [
      ['start', 'before', 'start', 'triggers', 'gates'],
      ['promote', 'before', 'promote', 'triggers', 'gates'],
      ['stop', 'after', 'stop', 'restarts', 'yields'],
      ['demote', 'after', 'demote'],
    ],
  },
  {
    // Active members stop in reverse order even if the members between them are inactive.
    pairs: only(
      ({ ordered, children }) => ordered && !children.every(isActive),
      ({ children }) => neighbours(children.filter(isActive)),
    ),
    rows: [['stop', 'after', 'stop']],
  },
];

/**
 * Pairs of consecutive instances of an ordered clone. With `task`, only instances that already require it are paired.
 */
const instances = (task?: Phase) =>
  only<Clone>(
    ({ ordered }) => ordered,
    ({ children }, draft) =>
      neighbours(children.filter((each) => !task || draft.all(each, task).some(({ required }) => required.holds))),
  );

const CLONE: readonly Rule<Clone>[] = [
  {
    pairs: itself,
    rows: [
      ...BEGINNING_AND_END,
      ...chain('demote', 'demoted'),
      ...PHASES_IN_TURN,
      ['running', 'before', 'promote', 'gates'],
    ],
  },
  { pairs: withParts, rows: ACTIVITY },
  { pairs: only(hasPromotion, withParts), rows: PROMOTION },
  {
    pairs: instances(),
    rows: [
      ['start', 'before', 'start'],
      ['promote', 'before', 'promote'],
      ['stop', 'after', 'stop'],
      ['demote', 'after', 'demote'],
    ],
  },
  { pairs: instances('start'), rows: [['start', 'before', 'start']] },
  { pairs: instances('stop'), rows: [['stop', 'after', 'stop']] },
  { pairs: only(({ notify }) => notify, itself), rows: NOTIFICATIONS },
];

const BUNDLE: readonly Rule<Bundle>[] = [
  { pairs: only(hasPromotion, itself), rows: [...chain('demote', 'demoted'), ...PHASES_IN_TURN] },
  { pairs: (bundle) => [[bundle, bundle.clone]], rows: ACTIVITY },
  { pairs: only<Bundle>(hasPromotion, (bundle) => [[bundle, bundle.clone]]), rows: PROMOTION },
  { pairs: (bundle) => bundle.replicas.map(({ container }) => [bundle, container]), rows: ACTIVITY },
  {
    pairs: (bundle) => bundle.replicas.map(({ instance }) => [bundle, instance]),
    rows: [['stop', 'before', 'stop', 'opens']],
  },
  {
    pairs: ({ replicas }) => replicas.map(({ ip, container }) => [ip, container]),
    rows: [
      ['start', 'before', 'start', 'gates'],
      ['stop', 'after', 'stop', 'yields'],
    ],
  },
  {
    // A replica's connection is probed after its container starts, unless the container is only stopping.
    pairs: ({ replicas }, draft) =>
      replicas.map(({ container, connection }) => [
        isActive(container) && !draft.target(container).node ? null : container,
        connection,
      ]),
    rows: [['start', 'before', 'probe', 'gates']],
  },
];

const RULES = { primitive: PRIMITIVE, group: GROUP, clone: CLONE, bundle: BUNDLE };

export function orderStructure(draft: Draft, resource: Resource): void {
  for (const part of resource.children) orderStructure(draft, part);
  for (const { pairs, rows } of RULES[resource.kind] as readonly Rule<Resource>[])
    for (const pair of pairs(resource, draft))
      if (pair[0] && pair[1]) for (const row of rows) apply(draft, pair[0], pair[1], row);
}

const NOTHING: readonly Implication[] = [];

function apply(draft: Draft, own: Resource, other: Resource, row: Row): void {
  // Skip an ordering within one resource if the resource has no action for the row's first task.
  if (own === other && draft.all(own, row[0]).length === 0) return;
  const ownStep = step(own, row[0]);
  const otherStep = step(other, row[2]);
  const implies = row.length > 3 ? (row.slice(3) as Implication[]) : NOTHING;
  if (row[1] === 'before') draft.order(ownStep, otherStep, implies);
  else draft.order(otherStep, ownStep, implies);
}
