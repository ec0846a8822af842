/** The text that `quorate stress` prints. */

import { answerOf } from '../analysis/causes/answer';
import type { Command } from '../analysis/diagnosis/cause';
import { conclusionOf, failuresFirst } from '../analysis/stress/conclusion';
import { REVIEW } from '../analysis/stress/review-row';
import type { ScenarioResult } from '../analysis/stress/run';
import { switchedOnText } from '../analysis/stress/scenario-text';
import type { Summary, SummaryFinding } from '../analysis/stress/summary';
import type { Language, Translated } from '../text/translated';
import { stressMessages } from './stress-messages';

const MARKS = { passed: 'ok  ', failed: 'FAIL', 'single-point': 'SPOF', skipped: 'skip', unjudged: '?   ' };

/** How many lines of each part a short report shows. */
const SHORT_REPORT_LINES = { effects: 3, rows: 3, status: 2, singlePoints: 2, limits: 2 };

/** The lines of `pcs status` that tell of trouble. A node that is offline is usually just the fault itself. */
const TROUBLE = /UNCLEAN|FAILED|Stopped|WITHOUT quorum|standby|unmanaged|blocked/;

const seconds = (ms: number) => (ms / 1000).toFixed(1);

function resultLine(result: ScenarioResult, language: Language, withReasons: boolean): string {
  const { verdict, title, outages, fenced, unjudged, findings, reason } = result;
  const words = stressMessages[language];
  const notes = outages.map(({ service, bestMs, worstMs, recovered }) =>
    recovered ? words.outage(service, [...new Set([bestMs, worstMs].map(seconds))]) : words.down(service),
  );
  if (fenced.length > 0) notes.push(`${words.fenced}: ${fenced.join(', ')}`);
  if (result.switchedOn) notes.push(switchedOnText(result.switchedOn)[language]);
  if (result.bmcAssumption) notes.push(result.bmcAssumption[language]);
  if (unjudged.length > 0) notes.push(`${words.unjudged}: ${unjudged.join(', ')}`);
  if (verdict === 'unjudged') notes.unshift(words.notJudged);
  // Why a row is not judged is said once, at the top.
  const reasons = verdict !== 'skipped' ? findings.map(({ text }) => text) : [reason ?? []].flat();
  const why = withReasons && reasons.length > 0 ? `: ${reasons.map((text) => text[language]).join(' ')}` : '';
  return `${MARKS[verdict]}  ${title[language]}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}${why}`;
}

/** A command that is typed on several machines in a row takes one line. */
export function commandLines(commands: readonly Command[]): string[] {
  const lines: { machines: string[]; text: string }[] = [];
  for (const { machine, text } of commands) {
    const last = lines.at(-1);
    if (last?.text === text) last.machines.push(machine);
    else lines.push({ machines: [machine], text });
  }
  return lines.map(({ machines, text }) => `${machines.join(',')}# ${text}`);
}

/** The cause, the cure, then the effects. */
function findingLines(found: SummaryFinding, language: Language, isFull: boolean): string[] {
  const { cause, finding, effects, scenarios } = found;
  const words = stressMessages[language];
  const { headline, check } = answerOf(found);
  const labelled = (label: string, text?: Translated) => (text ? [`${label}: ${text[language]}`] : []);
  const firstOf = (lines: readonly string[], most: number) =>
    isFull || lines.length <= most
      ? lines
      : [...lines.slice(0, most - 1), `${lines[most - 1]} ${words.more(lines.length - most)}`];
  const rule = finding.kind === 'rule' ? finding : undefined;
  const titles = scenarios.map(({ title }) => title[language]);
  // One scenario is told for each finding. `--json` has them all.
  const example = scenarios.find(({ story }) => story.length > 0);
  const details = [
    ...commandLines(cause?.commands ?? []).map((line) => `${words.cure}: ${line}`),
    ...labelled(words.advice, cause?.proof ? undefined : cause?.cure),
    ...labelled(cause?.proof ? words.check : words.note, check),
    ...firstOf(
      effects.flatMap(({ text }) => labelled(words.effect, text)),
      SHORT_REPORT_LINES.effects,
    ),
    ...labelled(words.reason, isFull || effects.length === 0 ? rule?.reason : undefined),
    ...labelled(words.dependsOn, finding.dependsOn),
    `${words.when}: ${firstOf(titles, SHORT_REPORT_LINES.rows).join('; ')}`,
    ...(isFull && rule ? [`${words.source}: ${rule.source}`] : []),
    ...(example ? (isFull ? account : shortStatus)(example, language) : []),
  ];
  return [`- ${headline[language]}`, ...details.map((line) => `    ${line}`)];
}

function shortStatus({ title, status }: ScenarioResult, language: Language): string[] {
  const lines = status?.text.split('\n').filter((line) => TROUBLE.test(line)) ?? [];
  if (!status || lines.length === 0) return [];
  return [
    `${stressMessages[language].status(status.machine, status.command)} (${title[language]}):`,
    ...lines.slice(0, SHORT_REPORT_LINES.status).map((line) => `  | ${line.trim()}`),
  ];
}

export const storyLines = (story: ScenarioResult['story'], language: Language): string[] =>
  story.map(({ ms, text }) => `  ${seconds(ms).padStart(6)} s  ${text[language]}`);

/** What was done in a scenario, what the client saw, and the cluster's own view at the end. */
function account({ title, story, status }: ScenarioResult, language: Language): string[] {
  const words = stressMessages[language];
  return [
    `${words.story(title[language])}:`,
    ...storyLines(story, language),
    ...(status
      ? [
          `${words.status(status.machine, status.command)}:`,
          ...status.text.split('\n').map((line) => `  | ${line}`.trimEnd()),
        ]
      : [words.noStatus]),
  ];
}

export function reportText(
  results: readonly ScenarioResult[],
  { findings, singlePoints }: Summary,
  language: Language,
  isFull: boolean,
  searched = 0,
): string {
  const words = stressMessages[language];
  // Without findings, the answer is worth only as much as what was tried, so all of that is shown.
  const isShort = !isFull && findings.length > 0;
  const section = (heading: string, lines: readonly string[], most = lines.length) => {
    if (lines.length === 0) return [];
    if (!isShort || lines.length <= most) return [`${heading}:`, ...lines, ''];
    return [`${heading} (${words.some(most)}):`, ...lines.slice(0, most), ''];
  };
  const item = (text: Translated) => `- ${text[language]}`;
  const found = findings.flatMap((each) => findingLines(each, language, isFull));
  const rows = failuresFirst(results).map((result) => resultLine(result, language, !isShort));
  const points = singlePoints.map(({ text }) => item(text));
  const limits = results.flatMap(({ limits = [] }) => limits.map(item));
  const conclusion = conclusionOf(results, findings.length, searched)[language];
  const total = `${words.total(results.filter(({ id }) => id !== REVIEW).length, findings.length)}\n`;
  const rowSection = section(words.scenarios, rows, SHORT_REPORT_LINES.rows);
  const pointSection = section(words.singlePoints, points, SHORT_REPORT_LINES.singlePoints);
  const limitSection = section(words.limits, limits, SHORT_REPORT_LINES.limits);
  if (findings.length === 0) return [conclusion, '', ...pointSection, ...rowSection, ...limitSection, total].join('\n');
  const background = [...rowSection, ...pointSection, ...limitSection];
  return [
    ...section(
      words.blindSpots,
      results.flatMap(({ blindSpots = [] }) => blindSpots.map(item)),
    ),
    ...section(words.findings, found),
    ...(isShort ? [...background.filter((line) => line !== ''), ''] : background),
    conclusion,
    total,
  ].join('\n');
}
