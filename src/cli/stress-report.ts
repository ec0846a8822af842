/** The text that `quorate stress` prints. */

import { conclusionOf, failuresFirst } from '../analysis/stress/conclusion';
import type { Finding } from '../analysis/stress/finding';
import { REVIEW } from '../analysis/stress/review-row';
import type { ScenarioResult } from '../analysis/stress/run';
import type { Summary } from '../analysis/stress/summary';
import type { Language } from '../text/translated';
import { stressMessages } from './stress-messages';

const MARKS = { passed: 'ok  ', failed: 'FAIL', 'single-point': 'SPOF', skipped: 'skip' };

const seconds = (ms: number) => (ms / 1000).toFixed(1);

function resultLine(result: ScenarioResult, language: Language): string {
  const { verdict, title, outages, fenced, unjudged, findings, singlePoints, reason } = result;
  const words = stressMessages[language];
  const notes = outages.map(({ service, ms, recovered }) =>
    recovered ? words.outage(service, seconds(ms)) : words.down(service),
  );
  if (fenced.length > 0) notes.push(`${words.fenced}: ${fenced.join(', ')}`);
  if (result.bmcAssumption) notes.push(result.bmcAssumption[language]);
  if (unjudged.length > 0) notes.push(`${words.unjudged}: ${unjudged.join(', ')}`);
  const reasons =
    findings.length > 0 ? findings.map(({ text }) => text) : [reason ?? singlePoints[0]?.text ?? []].flat();
  const why = reasons.length > 0 ? `: ${reasons.map((text) => text[language]).join(' ')}` : '';
  return `${MARKS[verdict]}  ${title[language]}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}${why}`;
}

function explanation(finding: Finding, language: Language): string[] {
  const words = stressMessages[language];
  return [
    ...finding.causes.map(({ text }) => `${words.cause}: ${text[language]}`),
    ...(finding.dependsOn ? [`${words.dependsOn}: ${finding.dependsOn[language]}`] : []),
    ...(finding.kind === 'rule'
      ? [
          `${words.reason}: ${finding.reason[language]}`,
          `${words.cure}: ${finding.cure[language]}`,
          `${words.source}: ${finding.source}`,
        ]
      : []),
  ];
}

/** What was done in a scenario, what the client saw, and the cluster's own view at the end. */
function account({ title, story, status }: ScenarioResult, language: Language): string[] {
  const words = stressMessages[language];
  return [
    `${words.story(title[language])}:`,
    ...story.map(({ ms, text }) => `  ${seconds(ms).padStart(6)} s  ${text[language]}`),
    ...(status
      ? [`${words.status(status.machine)}:`, ...status.text.split('\n').map((line) => `  | ${line}`.trimEnd())]
      : [words.noStatus]),
  ];
}

export function reportText(results: readonly ScenarioResult[], summary: Summary, language: Language): string {
  const { findings, singlePoints } = summary;
  const words = stressMessages[language];
  const section = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? ['', `${heading}:`, ...lines] : [];
  const told = new Set<ScenarioResult>();
  const found = findings.flatMap(({ finding, effects, scenarios }) => {
    // One scenario is told in full for each finding. `--json` has them all.
    const example = scenarios.find(({ story }) => story.length > 0);
    const details = [
      ...explanation(finding, language),
      ...effects.map(({ text }) => `${words.effect}: ${text[language]}`),
      `${words.when}: ${scenarios.map(({ title }) => title[language]).join('; ')}`,
      ...(example && !told.has(example) ? account(example, language) : []),
    ];
    if (example) told.add(example);
    return [`- ${finding.text[language]}`, ...details.map((line) => `    ${line}`)];
  });
  return [
    ...failuresFirst(results).map((result) => resultLine(result, language)),
    ...section(words.findings, found),
    ...section(
      words.singlePoints,
      singlePoints.map(({ text }) => `- ${text[language]}`),
    ),
    ...section(
      words.limits,
      results.flatMap(({ limits = [] }) => limits.map((text) => `- ${text[language]}`)),
    ),
    '',
    conclusionOf(results, findings.length)[language],
    `${words.total(results.filter(({ id }) => id !== REVIEW).length, findings.length)}\n`,
  ].join('\n');
}
