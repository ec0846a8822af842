/** The text that `quorate stress --search` adds. */

import { stressMessages } from '../library/stress-messages';
import { commandLines, storyLines } from '../library/stress-report';
import type { SearchFinding, SearchResult } from '../search/finding';
import { searchMessages } from '../search/report-messages';
import type { Language } from '../text/translated';

function findingLines(finding: SearchFinding, language: Language, isFull: boolean, noCause: string): string[] {
  const { text, when, cause, suspect, advice, dependsOn, others, story, transcript } = finding;
  const [words, common] = [searchMessages[language], stressMessages[language]];
  const details = [
    `${words.when}: ${when[language]}`,
    `${words.cause}: ${cause?.text[language] ?? (suspect ? words.suspected(suspect[language]) : noCause)}`,
    ...commandLines(cause?.commands ?? []).map((line) => `${common.cure}: ${line}`),
    ...(cause ? [`${common.check}: ${words.proof(cause.schedules)}`] : []),
    ...(advice ? [`${common.advice}: ${advice[language]}`] : []),
    ...(dependsOn ? [`${common.dependsOn}: ${dependsOn[language]}`] : []),
    ...(others.length > 0 ? [`${words.others}: ${others.map((title) => title[language]).join('; ')}`] : []),
    ...(isFull ? [`${words.story}:`, ...storyLines(story, language)] : []),
    `${words.transcript}:`,
    ...transcript.split('\n').flatMap((line) => (line ? `  ${line}` : [])),
  ];
  return [`- ${text[language]}`, ...details.map((line) => `    ${line}`)];
}

export function searchReport(
  { findings, coverage, isCancelled }: SearchResult,
  language: Language,
  isFull: boolean,
): string {
  const words = searchMessages[language];
  const noCause = isCancelled ? words.untried : words.unknown;
  return [
    `\n${words.heading}:`,
    ...findings.flatMap((finding) => [...findingLines(finding, language, isFull, noCause), '']),
    ...words.covered(coverage),
    ...(isCancelled ? [words.cancelled] : []),
    `${words.total(coverage.schedules, findings.length)}\n`,
  ].join('\n');
}
