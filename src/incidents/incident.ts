/** From a real cluster's files to the story of what happened. See docs/engineers/incidents.md. */

import { crmAdvice } from '../analysis/crm-advice';
import type { SchedulerResult } from '../pacemaker/scheduler/index';
import { inBoth, type Translated } from '../text/translated';
import { type Citation, type CitedSection, citer } from './account/citations';
import { coverageNotices } from './account/coverage';
import { isTrouble } from './account/episodes';
import { findingsOf } from './account/findings';
import { lineAccount } from './account/line-account';
import { markdownOf } from './account/markdown';
import type { Outage } from './account/outage';
import { type Findings, summaryOf } from './account/summary';
import type { Source } from './evidence/source';
import type { GivenFile } from './files/unpack';
import { Withholder } from './harmless';
import { componentOf } from './logs/components';
import type { LogLine } from './logs/parse';
import { clusterOption } from './newer-cib';
import { type Notice, printable } from './problems';
import { type Phase, read } from './reading';
import { schedule } from './schedule';
import { asTextStep, type Step } from './step';
import type { StoryEvent } from './story/events';
import { storyMessages } from './story/messages';
import { sentenceOf } from './story/sentences';
import { type ToldEvent, type Topic, topicsOf } from './story/topics';
import { clockFor, dateText, zoneText } from './time-text';

export type { Phase };

/** Plain data, with all secrets masked. */
export interface Story {
  readonly cluster: string | null;
  /** The release of Pacemaker on the DC. */
  readonly version: string | null;
  readonly nodes: readonly string[];
  /** How far the logs' clocks are ahead of UTC, in ms. */
  readonly zone: number;
  /** The first and the last day of the events and steps. */
  readonly dates: readonly string[];
  readonly notices: readonly Notice[];
  /** The paths of the files that were not understood or could not be read. */
  readonly unread: readonly string[];
  readonly summary: readonly CitedSection[];
  /** The summary in Markdown, with only those values and quoted words that are known to be harmless. */
  readonly report: Translated;
  /** Where to begin reading; null if nothing went wrong. */
  readonly turningPoint: ToldEvent | null;
  /** The first cause of each incident, the gravest first. `cause` is an index of `events`. */
  readonly incidents: readonly { readonly time: number; readonly cause: number | null }[];
  readonly outages: readonly (Omit<Outage, 'sources'> & { readonly evidence: readonly Citation[] })[];
  readonly topics: readonly Topic[];
  readonly events: readonly ToldEvent[];
  /** A status's failures without a date. They have no place among `events`, and their time is NaN. */
  readonly undated: readonly ToldEvent[];
  /** None if there are only logs. */
  readonly steps: readonly Step[];
  /** The nodes that have logs. */
  readonly logNodes: readonly string[];
}

/**
 * A real cluster's report, opened. Show or send its `story`. Keep the object itself only to ask for the log or a
 * scheduler run, which are too large to prepare for every step.
 */
export interface Incident {
  readonly story: Story;
  /** Masked. Long logs are read again when this is first used. */
  readonly log: readonly LogLine[];
  /** Runs the scheduler for a step again. Its CIB is not masked. */
  resultAt(step: number): SchedulerResult | null;
}

/** The sections that name commands. Others quote the logs, which must stay as they are. */
const ADVISING: readonly CitedSection['topic'][] = ['down', 'signs', 'near-misses', 'wrong', 'review'];

/** Throws IncidentError. */
export async function openIncident(
  given: readonly GivenFile[],
  onProgress: (phase: Phase, fraction: number) => void = () => {},
): Promise<Incident> {
  const reading = await read(given, onProgress);
  const { contents, secrets, merged, facts, replayed, corosync, status } = reading;
  const advised = <Told extends { readonly text: Translated }>(told: Told): Told =>
    contents.usesCrm ? { ...told, text: crmAdvice(told.text) } : told;
  const notices = [...coverageNotices(reading), ...reading.notices].map(advised);
  const { inputs, last, narrator } = replayed;
  const { pasted } = contents;
  const steps = replayed.steps.map((step) => (pasted.cib ? asTextStep(step, pasted.gaps.length === 0, last) : step));
  const { zone } = merged;
  const findings = findingsOf(reading);
  const { episodes } = findings;
  const cite = citer(steps, secrets);
  const cited = <Item extends { readonly sources: readonly Source[] }>({ sources, ...item }: Item) => ({
    ...item,
    evidence: cite(sources),
  });
  const tell = (event: StoryEvent) => inBoth((language) => sentenceOf(event, language, zone));
  const toldEvent = (event: StoryEvent): ToldEvent => {
    const { sources, ...fields } = event;
    const evidence = cite(sources);
    return { ...fields, step: stepOf(event, steps), text: tell(event), isTrouble: isTrouble(event), evidence };
  };
  const told = new Map(findings.events.map((event) => [event, toldEvent(event)]));
  const events = [...told.values()];
  const indexes = new Map(findings.events.map((event, at) => [event, at]));
  const [gravest] = episodes;
  const decisive =
    gravest &&
    [...gravest.events.filter(({ kind }) => kind === 'fencing'), gravest.cause, ...gravest.events].find(Boolean);
  const turningPoint = (decisive && told.get(decisive)) ?? null;

  const dated = steps.filter(({ fromText }) => !fromText);
  const times = [events[0], events.at(-1), dated[0], dated.at(-1), status?.state]
    .flatMap((each) => each?.time ?? [])
    .sort((a, b) => a - b);
  const dates = [
    ...new Set([times[0], times.at(-1)].flatMap((time) => (time === undefined ? [] : dateText(time, zone)))),
  ];
  const clock = clockFor(dates, zone);
  const sectionsOf = (found: Findings, say: (event: StoryEvent) => Translated): CitedSection[] =>
    summaryOf(found, { tell: say, clock }).map((section) => ({
      ...section,
      statements: section.statements.map((told) => cited(ADVISING.includes(section.topic) ? advised(told) : told)),
    }));
  const option = (name: string) => (last && secrets.mask(clusterOption(last.cluster.cib, name) ?? '')) || null;
  const cluster =
    option('cluster-name') ?? (corosync?.cluster ? printable(corosync.cluster) : status?.pasted?.cluster || null);
  const version = option('dc-version') ?? (status?.version ? printable(status.version) : null);
  const listed = (last?.cluster ?? status?.state)?.nodes.map(({ name }) => name) ?? facts.nodes;
  const viewed = reading.disagreements
    .flatMap(({ views }) => views)
    .flatMap(({ state }) => state.nodes.map(({ name }) => name));
  const nodes = [...new Set([...viewed, ...listed])].map(printable);

  const names = new Set([
    ...[...nodes, ...facts.nodes].flatMap((node) => [node, storyMessages.en.node(node)]),
    ...narrator.sightings.kinds.keys(),
    ...[...new Set(merged.lines.map(({ daemon }) => daemon))].filter((daemon) => componentOf(daemon)),
    ...findings.runs.map(({ resource }) => resource),
    ...findings.outages.map(({ resource }) => resource),
  ]);
  const withholder = new Withholder(reading.pairs, names, secrets.quotations);
  const withheld = <Told extends { readonly text: Translated }>(told: Told): Told => ({
    ...told,
    text: inBoth((language) => withholder.text(withholder.sentence(told.text[language]))),
  });
  const passedOn = sectionsOf(
    {
      ...findings,
      review: findings.review.map(withheld),
      ...lineAccount(reading, findings, (text) => withholder.quoted(secrets.mask(text))),
    },
    (event) => tell(withholder.event(event)),
  ).map((section) => ({
    ...section,
    statements: section.statements.map((told) => ({
      ...told,
      text: inBoth((language) => withholder.sentence(told.text[language])),
    })),
  }));
  const about = [nodes.map(storyMessages.en.node).join(', '), version && `Pacemaker ${version}`, dates.join(' – ')];
  // A parser's complaint may quote the file.
  const notes = notices.map((each) => (each.kind === 'skipped' || each.kind === 'invalid' ? withheld(each) : each));
  const report = markdownOf(
    { cluster, facts: about.flatMap((each) => each || []), zone: zoneText(zone), notices: notes },
    passedOn,
    clock,
  );

  let log: LogLine[] | undefined;
  const masked = (line: LogLine): LogLine => {
    const [node, daemon, text] = [printable(line.node), secrets.mask(line.daemon), secrets.mask(line.text)];
    return node === line.node && daemon === line.daemon && text === line.text ? line : { ...line, node, daemon, text };
  };
  const story: Story = {
    ...{ cluster, version, nodes, zone, dates, notices, report, turningPoint, events, steps },
    undated: findings.undated.map((event) => ({ ...toldEvent(event), time: Number.NaN })),
    unread: reading.unread.map(printable),
    summary: sectionsOf(findings, (event) => told.get(event)?.text ?? tell(event)),
    incidents: episodes.map(({ time, cause }) => ({ time, cause: (cause && indexes.get(cause)) ?? null })),
    outages: findings.outages.map(cited),
    topics: topicsOf(events, turningPoint),
    logNodes: [...new Set(merged.lines.map(({ node }) => node))].filter(Boolean).map(printable).sort(),
  };
  return {
    story,
    get log() {
      log ??= merged.allLines().map(masked);
      return log;
    },
    resultAt: (step) => (inputs[step] ? schedule(inputs[step], secrets).result : null),
  };
}

/** The step that an event rests on, else the last one before it. */
function stepOf({ sources, time, kind }: StoryEvent, steps: readonly Step[]): number {
  const own = sources.filter((source) => typeof source === 'number');
  // A result is in a later input than its decision.
  const decided = kind === 'action' || kind === 'fencing' ? Math.min(...own) : own[0];
  if (decided !== undefined && Math.abs((steps[decided]?.time ?? 0) - time) < 60_000) return decided;
  return Math.max(
    0,
    steps.findLastIndex((step) => step.time <= time),
  );
}
