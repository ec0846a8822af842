/** The scheduler's daemon: it calculates for the designated controller, tells of it, and keeps the input. */

import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withoutComments } from '../../xml/parse';
import { withAttributes } from '../../xml/tree';
import { propertyDefaults } from '../cib/build-defaults';
import { say } from '../journal';
import type { PacemakerMachine } from '../peers';
import { runScheduler } from '../scheduler';
import { resourceChanges, transitionSummary } from '../scheduler/graph/summary';
import type { Transition } from '../scheduler/graph/transition';
import { logLine } from '../scheduler/log-lines';
import type { Finding } from '../scheduler/model/findings';
import type { Plan } from '../scheduler/plan';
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
const GRAVE: readonly Finding['kind'][] = ['fencing', 'fencing-scheduled', 'fencing-impossible', 'node-offline'];

const LEVELS = { input: 'notice', warn: 'warning', error: 'error' } as const;
const WORDS: Readonly<Record<Outcome, string>> = { input: '', warn: ' (with warnings)', error: ' (with errors)' };

/** The scheduler is told when a quorum was lost: no-quorum-policy=suicide is for that only. */
function withPanic({ pacemaker }: PacemakerMachine, cib: Element): Element {
  const { quorate, wasQuorate } = pacemaker.controller;
  return wasQuorate && !quorate ? withAttributes(cib, { 'no-quorum-panic': '1' }) : cib;
}

export function calculate(world: World, dc: PacemakerMachine, configured: Element): Calculation {
  const cib = withPanic(dc, configured);
  const { cluster, plan, transition, findings } = runScheduler(withoutComments(cib), world.epoch + world.now, {
    isDaemon: true,
    defaults: propertyDefaults(world, dc),
  });
  const found = findings();
  for (const line of found.map(logLine)) if (line) say(world, dc, 'schedulerd', line.level, line.text);
  logActions(world, dc, plan);
  return {
    transition,
    source: keepInput(world, dc, cib, outcomeOf(found)),
    changes: resourceChanges(plan).map(({ change, resource, details }) => `${change} ${resource} ${details}`),
    recheckBy: cluster.recheckAt() ?? 0,
  };
}

function outcomeOf(findings: readonly Finding[]): Outcome {
  if (findings.some((finding) => logLine(finding)?.level === 'error')) return 'error';
  return findings.some(({ kind }) => GRAVE.includes(kind)) ? 'warn' : 'input';
}

function keepInput(world: World, dc: PacemakerMachine, cib: Element, outcome: Outcome): string {
  const source = saveInput(world, dc, cib, outcome);
  const { nextTransition } = dc.pacemaker.controller;
  const saving = source === null ? '' : `, saving inputs in ${source}`;
  say(world, dc, 'schedulerd', LEVELS[outcome], `Calculated transition ${nextTransition}${WORDS[outcome]}${saving}`);
  return source ?? 'unknown';
}

/** The daemon goes on in the columns of its earlier lines. */
function logActions(world: World, dc: PacemakerMachine, plan: Plan): void {
  const columns = { resource: 5, details: 5, ...dc.pacemaker.summaryColumns };
  for (const line of transitionSummary(plan, columns))
    say(world, dc, 'schedulerd', 'notice', line.replace(/^ {2}\* /, 'Actions: '));
  dc.pacemaker.summaryColumns = columns;
}
