/** An incident as text and as JSON. */

import { shortNode } from '../../analysis/why/sentence';
import { type CitedSection, referencesOf } from '../../incidents/account/citations';
import { maxMsOf } from '../../incidents/account/outage-text';
import type { Story } from '../../incidents/incident';
import type { LogLine } from '../../incidents/logs/parse';
import { printable } from '../../incidents/problems';
import type { Step } from '../../incidents/step';
import { clockFor, clockText, dateText, zoneText } from '../../incidents/time-text';
import type { Language } from '../../text/translated';
import { reportMessages } from './messages';

export function incidentText(story: Story, log: readonly LogLine[] | null, language: Language): string {
  const t = reportMessages[language];
  const { cluster, version, nodes, zone, notices, summary, topics, events } = story;
  const steps = story.steps.filter(({ fromText }) => !fromText);
  const freshStart = story.steps.flatMap(({ fromText, decisions, sequel }) =>
    fromText ? [...decisions, ...(sequel ? [{ text: sequel }] : [])] : [],
  );
  const clock = clockFor(story.dates, zone);
  const sectionLines = ({ title, episode, statements }: CitedSection, at: number) => {
    const indent = episode ? '    ' : '  ';
    return [
      ...(episode && episode.en !== summary[at - 1]?.episode?.en ? [`  ${episode[language]}`] : []),
      `${indent}${title[language]}`,
      ...statements.map(({ time, text, evidence }) => {
        const references = referencesOf(evidence);
        return `${indent}  ${time === null ? '' : `${clock(time)}  `}${text[language]}${references && `  [${references}]`}`;
      }),
    ];
  };
  const stamp = (time: number) => `${dateText(time, zone)} ${clockText(time, zone)}`;
  const byStep = Map.groupBy(events, ({ step }) => step);
  const stepLines = (step: Step, at: number) => {
    const told = byStep.get(at) ?? [];
    const facts = [step.isSnapshot && t.snapshot, step.dc && `DC ${shortNode(step.dc)}`, !step.isQuorate && t.noQuorum];
    const reasons = told.length > 0 ? [] : [...step.fencing, ...step.decisions];
    return [
      '',
      `${stamp(step.time)}  ${step.name}  ${facts.filter(Boolean).join(', ')}`,
      ...told.map(({ time, text }) => `  ${clockText(time, zone)}  ${text[language]}`),
      ...reasons.map(({ text }) => `  ${clockText(step.time, zone)}  ${text[language]}`),
      ...(step.transition.length > 0 ? step.transition.map((line) => `    * ${line}`) : [`    ${t.nothing}`]),
    ];
  };
  const lines = [
    [
      cluster,
      nodes.map(shortNode).join(' '),
      version && `Pacemaker ${version}`,
      t.about(story.steps.length, zoneText(zone)),
    ]
      .filter(Boolean)
      .join(' | '),
    ...notices.map(({ text }) => `${t.note}: ${text[language]}`),
    '',
    t.summary,
    ...summary.flatMap(sectionLines),
    ...topics.flatMap(({ title, lines: own, omitted }) => [
      '',
      title[language],
      ...own.map(
        ({ event, count }) => `  ${stamp(event.time)}  ${event.text[language]} ${count > 1 ? t.times(count) : ''}`,
      ),
      ...(omitted > 0 ? [`  ${t.more(omitted)}`] : []),
    ]),
    ...(freshStart.length > 0 ? ['', t.freshStart] : []),
    ...freshStart.map(({ text }) => `  ${text[language]}`),
    ...(steps.length + events.length > 0 ? ['', t.sequence] : []),
    ...steps.flatMap(stepLines),
    ...(steps.length > 0 ? [] : events).map(({ time, text }) => `  ${stamp(time)}  ${text[language]}`),
    ...(log ? ['', t.logs] : []),
    ...(log ?? []).map(({ time, node, daemon, level, text }) => `${stamp(time)} ${node} ${daemon} ${level}: ${text}`),
  ];
  return lines.map((line) => `${printable(line).trimEnd()}\n`).join('');
}

const TIMES = ['time', 'doneAt', 'cleanAt', 'after', 'silentAt', 'earliest', 'latest'];

/** One line. Sentences are in the chosen language, and times in ISO 8601. */
export function incidentJson(story: Story, log: readonly LogLine[] | null, language: Language): string {
  const { cluster, version, nodes, zone, notices, unread, summary, incidents, outages, events, steps } = story;
  const whole = {
    cluster,
    version,
    nodes,
    timeZone: zoneText(zone),
    notices,
    unread,
    summary: summary
      .filter(({ topic }) => topic !== 'review')
      .flatMap(({ statements }) => statements.map(({ text }) => text)),
    account: summary,
    incidents,
    outages: outages.map((outage) => ({ ...outage, maxMs: maxMsOf(outage) })),
    events: [...events, ...story.undated],
    steps,
  };
  const plain = (key: string, value: unknown) => {
    if (typeof value === 'number' && TIMES.includes(key))
      return Number.isFinite(value) ? new Date(value).toISOString() : null;
    const text = typeof value === 'object' && value !== null && 'ko' in value ? Reflect.get(value, language) : value;
    return typeof text === 'string' ? printable(text) : text;
  };
  return `${JSON.stringify(log ? { ...whole, log: log.map(({ blur, isUnstamped, ...line }) => line) } : whole, plain)}\n`;
}
