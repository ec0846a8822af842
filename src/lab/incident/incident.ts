/** From a real cluster's files to the story of what happened. See docs/incidents.md. */

import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Translated } from '../format/schema';
import { shortNode } from '../why/sentence';
import { compareWithLogs } from './compare';
import { contentsOf } from './files/contents';
import { type Input, inputsOf } from './files/inputs';
import { type GivenFile, unpack } from './files/unpack';
import { factsOf } from './logs/facts';
import { mergeLogs } from './logs/merge';
import type { LogLine } from './logs/parse';
import { clusterOption } from './newer-cib';
import { IncidentError, type Notice, notice, printable, skipped } from './problems';
import { schedule } from './schedule';
import { Secrets } from './secrets';
import { type Step, stepOf } from './step';
import { withLoggedEvents } from './story/from-logs';
import { gravityOf, type Span } from './story/headline';
import { inBoth } from './story/messages';
import { Narrator } from './story/narrator';
import { sentenceOf } from './story/sentences';
import { type Summary, summaryOf, type ToldEvent } from './story/summary';

/** Plain data, with all secrets masked. */
export interface Story {
  readonly cluster: string | null;
  /** The release of Pacemaker on the DC. */
  readonly version: string | null;
  readonly nodes: readonly string[];
  /** How far the logs' clocks are ahead of UTC, in ms. */
  readonly zone: number;
  readonly notices: readonly Notice[];
  readonly summary: Summary;
  readonly events: readonly ToldEvent[];
  readonly steps: readonly Step[];
  /** The nodes that have logs. */
  readonly logNodes: readonly string[];
}

export interface Incident {
  readonly story: Story;
  /** Masked. */
  readonly log: readonly LogLine[];
  readonly secrets: Secrets;
  /** Runs the scheduler for a step again. Its CIB is not masked. */
  resultAt(step: number): SchedulerResult | null;
}

export type Phase = 'unpacking' | 'logs' | 'scheduling';

const SKIPPED_MAX = 5;
const SPAN_MARGIN_MS = 3_600_000;

/** Throws IncidentError. */
export async function openIncident(
  given: readonly GivenFile[],
  onProgress: (phase: Phase, fraction: number) => void = () => {},
): Promise<Incident> {
  const unpacker = await unpack(given, (fraction) => onProgress('unpacking', fraction));
  const contents = contentsOf(unpacker.files.splice(0));
  const errors = [...unpacker.errors, ...contents.errors];
  const refusal = () =>
    errors[0] ??
    new IncidentError(
      'no-cib',
      given
        .map(({ path }) => path)
        .slice(0, 3)
        .join(', '),
    );
  const { inputs: candidates, notices } = inputsOf(contents.cibs);
  if (candidates.length === 0) throw refusal();
  const secrets = new Secrets([...contents.cibs, ...contents.logs].map(({ text }) => text));
  const merged = mergeLogs(contents.logs, candidates, (fraction) => onProgress('logs', fraction));
  const facts = factsOf(merged.lines, secrets);

  const narrator = new Narrator(facts, secrets);
  const [inputs, steps]: [Input[], Step[]] = [[], []];
  const names = new Map<string, string>();
  let last: SchedulerResult | undefined;
  for (const [at, input] of candidates.entries()) {
    onProgress('scheduling', at / candidates.length);
    try {
      const { result, newer } = schedule(input, secrets);
      if (newer && !notices.some(({ kind }) => kind === 'newer')) notices.unshift(notice('newer', newer));
      const step = stepOf(input, result);
      narrator.add(steps.length, input, result, step.decisions);
      for (const { id, name, kind } of result.cluster.nodes) if (kind === 'cluster') names.set(id, name);
      inputs.push(input);
      steps.push(step);
      last = result;
    } catch (error) {
      if (!(error instanceof IncidentError)) throw error;
      errors.push(error);
    }
  }
  if (!last) throw refusal();

  const { zone } = merged;
  const idle = narrator.finish().flatMap(({ why }): Translated[] => (why ? [why] : []));
  const { missing, differing } = compareWithLogs(facts.transitions, steps);
  const unexplained = [...missing, ...differing].sort((a, b) => a.time - b.time);
  const events = withLoggedEvents([...narrator.events.keys()], { facts, unexplained, names })
    .sort((a, b) => a.time - b.time)
    .map((event) => ({
      ...event,
      step:
        narrator.events.get(event) ??
        Math.max(
          0,
          steps.findLastIndex(({ time }) => time <= event.time),
        ),
      text: inBoth((language) => sentenceOf(event, language, zone)),
      isTrouble: gravityOf(event) !== null,
    }));
  const log = merged.lines.map(({ time, node, daemon, level, text }) => ({
    time,
    node: printable(node),
    daemon: secrets.mask(daemon),
    level,
    text: secrets.mask(text),
  }));
  const logNodes = [...new Set(log.map(({ node }) => node))].filter(Boolean).sort();
  const unlogged = [...names.values()].map(shortNode).filter((name) => !logNodes.includes(name));
  if (log.length === 0) notices.push(notice('no-logs'));
  else if (unlogged.length > 0 && unlogged.length < names.size)
    notices.push(notice('logs-missing', unlogged.join(', ')));
  if (missing.length > 0) notices.push(notice('inputs-missing', String(missing.length)));
  if (differing[0])
    notices.push(
      notice(
        'decisions-differ',
        differing
          .slice(0, 3)
          .map(({ input }) => input)
          .join(', '),
      ),
    );
  const { cib } = last.cluster;
  const option = (name: string) => secrets.mask(clusterOption(cib, name) ?? '') || null;
  const story: Story = {
    cluster: option('cluster-name'),
    version: option('dc-version'),
    nodes: last.cluster.nodes.map(({ name }) => name),
    zone,
    notices: [...notices, ...merged.notices, ...errors.slice(0, SKIPPED_MAX).map(skipped)],
    summary: summaryOf(
      events,
      idle,
      spanOf(steps),
      inputs.some(({ hasStatus }) => hasStatus),
    ),
    events,
    steps,
    logNodes,
  };
  return { story, log, secrets, resultAt: (step) => (inputs[step] ? schedule(inputs[step], secrets).result : null) };
}

/** A saved CIB says nothing of the time in question. */
function spanOf(steps: readonly Step[]): Span {
  const first = steps.find(({ isSnapshot }) => !isSnapshot);
  if (!first) return { from: 0, to: Number.POSITIVE_INFINITY };
  return { from: first.time - SPAN_MARGIN_MS, to: (steps.at(-1) ?? first).time + SPAN_MARGIN_MS };
}
