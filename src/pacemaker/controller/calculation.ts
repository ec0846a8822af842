/** The scheduler's daemon: it calculates for the designated controller, tells of it, and keeps the input. */

import { zoneOffset } from '../../machine/local-time';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withoutComments } from '../../xml/parse';
import { withAttributes } from '../../xml/tree';
import { propertyDefaults } from '../cib/build-defaults';
import { inform, say } from '../journal';
import type { PacemakerMachine } from '../peers';
import { runScheduler } from '../scheduler';
import { resourceChanges, transitionSummary } from '../scheduler/graph/summary';
import type { Transition } from '../scheduler/graph/transition';
import { logLines } from '../scheduler/log-lines';
import type { Finding } from '../scheduler/model/findings';
import type { ClusterOptions } from '../scheduler/model/options';
import type { Plan } from '../scheduler/plan';
import { logChangedParameters } from './changed-parameters';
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

const CONFIGURATION_ERRORS =
  'Configuration errors found during scheduler processing,  please run "crm_verify -L" to identify issues';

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
  warnOfUnseenNodes(world, dc, cluster.options);
  logFindings(world, dc, found);
  const changes = resourceChanges(plan);
  const renewed = changes.flatMap(({ change, resource }) =>
    change === 'Restart' || change === 'Reload' ? resource : [],
  );
  logChangedParameters(world, dc, cluster, renewed);
  logActions(world, dc, plan);
  const source = keepInput(world, dc, cib, outcomeOf(found));
  if (found.some((finding) => finding.kind === 'configuration' && finding.level === 'error'))
    say(world, dc, 'schedulerd', 'notice', CONFIGURATION_ERRORS);
  return {
    transition,
    source,
    changes: changes.map(({ change, resource, details }) => `${change} ${resource} ${details}`),
    recheckBy: cluster.recheckAt() ?? 0,
  };
}

/** The daemon says this once in its life. */
function warnOfUnseenNodes(world: World, dc: PacemakerMachine, options: ClusterOptions): void {
  const pid = dc.pacemaker.daemons.schedulerd;
  if ((options.stonithEnabled && options.startupFencing) || dc.pacemaker.trustsUnseen === pid) return;
  dc.pacemaker.trustsUnseen = pid;
  say(world, dc, 'schedulerd', 'warning', 'Blind faith: not fencing unseen nodes');
}

function logFindings(world: World, dc: PacemakerMachine, findings: readonly Finding[]): void {
  const zone = zoneOffset(dc, world.epoch + world.now);
  for (const { level, text, details } of findings.flatMap((finding) => logLines(finding, zone))) {
    if (level === 'info') inform(world, dc, 'schedulerd', text);
    else say(world, dc, 'schedulerd', level, text, details);
  }
}

function outcomeOf(findings: readonly Finding[]): Outcome {
  if (findings.some(({ kind }) => kind === 'multiple-active' || kind === 'stop-failed-unfenced')) return 'error';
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
    say(
      world,
      dc,
      'schedulerd',
      'notice',
      line.replace(/^ {2}\* /, line.includes('* Shutdown ') ? ' * ' : 'Actions: '),
    );
  dc.pacemaker.summaryColumns = columns;
}
