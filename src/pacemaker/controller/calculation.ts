/** The scheduler's daemon: it calculates for the designated controller, tells of it, and keeps the input. */
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withoutComments } from '../../xml/parse';
import { withAttributes } from '../../xml/tree';
import { say } from '../journal';
import type { PacemakerMachine } from '../peers';
import { runScheduler } from '../scheduler';
import { resourceChanges, transitionSummary } from '../scheduler/graph/summary';
import type { Transition } from '../scheduler/graph/transition';
import type { WorkingSet } from '../scheduler/model/working-set';
import { saveInput } from './saved-inputs';

/** What the designated controller gets to know. */
export interface Calculation {
  readonly transition: Transition;
  /** Path of the file that holds the input. */
  readonly source: string;
  /** What becomes of the resources, for the history: `Move vip node1 -> node2`. */
  readonly changes: readonly string[];
  /** Unix seconds at which a new calculation is due at the latest; 0 = none. */
  readonly recheckBy: number;
}

type Outcome = 'input' | 'warn' | 'error';

/** Warnings that make a calculation one "with warnings": what is said of nodes that are or will be fenced, and for them. */
const GRAVE =
  /^(Cluster node .* (is unclean|will be fenced)|Scheduling node .* for fencing|Node .* is unclean|\S+ on \S+ is unrunnable)/;

const LEVELS = { input: 'notice', warn: 'warning', error: 'error' } as const;
const WORDS: Readonly<Record<Outcome, string>> = { input: '', warn: ' (with warnings)', error: ' (with errors)' };

/** The scheduler is told when a quorum was lost: no-quorum-policy=suicide is for that only. */
function withPanic({ pacemaker }: PacemakerMachine, cib: Element): Element {
  const { quorate, wasQuorate } = pacemaker.controller;
  return wasQuorate && !quorate ? withAttributes(cib, { 'no-quorum-panic': '1' }) : cib;
}

export function calculate(world: World, dc: PacemakerMachine, configured: Element): Calculation {
  const cib = withPanic(dc, configured);
  const { transition, workingSet } = runScheduler(withoutComments(cib), world.epoch + world.now, { isDaemon: true });
  for (const message of workingSet.messages) say(world, dc, 'schedulerd', message.level, message.text);
  logActions(world, dc, workingSet);
  return {
    transition,
    source: keepInput(world, dc, cib, outcomeOf(workingSet)),
    changes: resourceChanges(workingSet).map(({ change, resource, details }) => `${change} ${resource} ${details}`),
    recheckBy: workingSet.recheckBy,
  };
}

function outcomeOf({ messages }: WorkingSet): Outcome {
  if (messages.some((message) => message.level === 'error')) return 'error';
  return messages.some((message) => message.level === 'warning' && GRAVE.test(message.text)) ? 'warn' : 'input';
}

function keepInput(world: World, dc: PacemakerMachine, cib: Element, outcome: Outcome): string {
  const source = saveInput(world, dc, cib, outcome);
  const { nextTransition } = dc.pacemaker.controller;
  const saving = source === null ? '' : `, saving inputs in ${source}`;
  say(world, dc, 'schedulerd', LEVELS[outcome], `Calculated transition ${nextTransition}${WORDS[outcome]}${saving}`);
  return source ?? 'unknown';
}

/** The daemon goes on in the columns of its earlier lines. */
function logActions(world: World, dc: PacemakerMachine, workingSet: WorkingSet): void {
  const columns = { resource: 5, details: 5, ...dc.pacemaker.summaryColumns };
  for (const line of transitionSummary(workingSet, columns))
    say(world, dc, 'schedulerd', 'notice', line.replace(/^ {2}\* /, 'Actions: '));
  dc.pacemaker.summaryColumns = columns;
}
