/** pacemaker-schedulerd: calculates a transition for the DC, logs it and saves the input. */

import { zoneOffset } from '../../machine/local-time';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withoutComments } from '../../xml/parse';
import { withAttributes } from '../../xml/tree';
import { propertyDefaults } from '../cib/build-defaults';
import { logInfo, logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import { runScheduler } from '../scheduler';
import { resourceChanges, transitionSummary } from '../scheduler/graph/summary';
import type { Transition } from '../scheduler/graph/transition';
import { logLines } from '../scheduler/log-lines';
import type { Finding } from '../scheduler/model/findings';
import type { ClusterOptions } from '../scheduler/model/options';
import type { Plan } from '../scheduler/plan';
import { logChangedParameters } from './changed-parameters';
import { saveInput } from './saved-inputs';

/** The scheduler's reply to the DC. */
export interface Calculation {
  readonly transition: Transition;
  /** The path of the saved scheduler input. */
  readonly source: string;
  /** The planned resource changes for the timeline, such as `Move vip node1 -> node2`. */
  readonly changes: readonly string[];
  /** The Unix time in seconds by which the scheduler must run again, or 0 if there is no deadline. */
  readonly recheckBy: number;
}

type Outcome = 'input' | 'warn' | 'error';

/** The findings that make the scheduler log a transition as calculated "with warnings". */
const WARNING_KINDS: readonly Finding['kind'][] = [
  'fencing',
  'fencing-scheduled',
  'fencing-impossible',
  'node-offline',
];

const CONFIGURATION_ERRORS =
  'Configuration errors found during scheduler processing,  please run "crm_verify -L" to identify issues';

const LEVELS = { input: 'notice', warn: 'warning', error: 'error' } as const;
const OUTCOME_SUFFIXES: Readonly<Record<Outcome, string>> = {
  input: '',
  warn: ' (with warnings)',
  error: ' (with errors)',
};

/**
 * Marks the scheduler's input if this node had quorum and lost it. no-quorum-policy=suicide applies only in that case.
 */
function withPanic({ pacemaker }: PacemakerMachine, cib: Element): Element {
  const { quorate, wasQuorate } = pacemaker.controller;
  return wasQuorate && !quorate ? withAttributes(cib, { 'no-quorum-panic': '1' }) : cib;
}

export function calculate(world: World, dc: PacemakerMachine, configured: Element): Calculation {
  const cib = withPanic(dc, configured);
  const { cluster, plan, transition, findings } = runScheduler(withoutComments(cib), world.epoch + world.now, {
    isDaemon: true,
    release: releaseOf(world),
    defaults: propertyDefaults(dc),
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
  const hasErrors = found.some((finding) => finding.kind === 'configuration' && finding.level === 'error');
  const remembersErrors = rememberErrors(world, dc, hasErrors);
  const source = saveAndLogInput(world, dc, cib, remembersErrors ? 'error' : outcomeOf(found));
  if (hasErrors || remembersErrors) logMessage(world, dc, 'schedulerd', 'notice', CONFIGURATION_ERRORS);
  return {
    transition,
    source,
    changes: changes.map(({ change, resource, details }) => `${change} ${resource} ${details}`),
    recheckBy: cluster.recheckAt() ?? 0,
  };
}

/** Warns that unseen nodes will not be fenced. Each scheduler process logs this only once. */
function warnOfUnseenNodes(world: World, dc: PacemakerMachine, options: ClusterOptions): void {
  const pid = dc.pacemaker.daemons.schedulerd;
  if ((options.stonithEnabled && options.startupFencing) || dc.pacemaker.trustsUnseen === pid) return;
  dc.pacemaker.trustsUnseen = pid;
  logMessage(world, dc, 'schedulerd', 'warning', 'Blind faith: not fencing unseen nodes');
}

/** Whether the release counts a configuration error that this scheduler process has met, now or earlier. */
function rememberErrors(world: World, { pacemaker }: PacemakerMachine, hasErrors: boolean): boolean {
  if (!releaseOf(world).daemons.remembersConfigurationErrors) return false;
  if (hasErrors) pacemaker.metConfigurationError = pacemaker.daemons.schedulerd;
  return (
    pacemaker.metConfigurationError !== undefined && pacemaker.metConfigurationError === pacemaker.daemons.schedulerd
  );
}

function logFindings(world: World, dc: PacemakerMachine, findings: readonly Finding[]): void {
  const zone = zoneOffset(dc, world.epoch + world.now);
  for (const { level, text, details } of findings.flatMap((finding) => logLines(finding, zone, releaseOf(world)))) {
    if (level === 'info') logInfo(world, dc, 'schedulerd', text);
    else logMessage(world, dc, 'schedulerd', level, text, details);
  }
}

function outcomeOf(findings: readonly Finding[]): Outcome {
  if (findings.some(({ kind }) => kind === 'multiple-active' || kind === 'stop-failed-unfenced')) return 'error';
  return findings.some(({ kind }) => WARNING_KINDS.includes(kind)) ? 'warn' : 'input';
}

function saveAndLogInput(world: World, dc: PacemakerMachine, cib: Element, outcome: Outcome): string {
  const source = saveInput(world, dc, cib, outcome);
  const { nextTransition } = dc.pacemaker.controller;
  const saving = source === null ? '' : `, saving inputs in ${source}`;
  logMessage(
    world,
    dc,
    'schedulerd',
    LEVELS[outcome],
    `Calculated transition ${nextTransition}${OUTCOME_SUFFIXES[outcome]}${saving}`,
  );
  return source ?? 'unknown';
}

/** Logs the planned actions. Column widths carry over from the daemon's earlier transitions. */
function logActions(world: World, dc: PacemakerMachine, plan: Plan): void {
  const columns = { resource: 5, details: 5, ...dc.pacemaker.summaryColumns };
  for (const line of transitionSummary(plan, columns))
    logMessage(
      world,
      dc,
      'schedulerd',
      'notice',
      line.replace(/^ {2}\* /, line.includes('* Shutdown ') ? ' * ' : 'Actions: '),
    );
  dc.pacemaker.summaryColumns = columns;
}
