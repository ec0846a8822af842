/** The text that `quorate stress` prints. */

import { conclusionOf, failuresFirst } from '../analysis/stress/conclusion';
import type { Finding } from '../analysis/stress/finding';
import { REVIEW } from '../analysis/stress/review-row';
import type { ScenarioResult } from '../analysis/stress/run';
import type { Summary } from '../analysis/stress/summary';

const WORDS = {
  en: {
    outage: (service: string, seconds: string) => `${service} out for ${seconds} s`,
    down: (service: string) => `${service} stays down`,
    fenced: 'fenced',
    unjudged: 'down before, not judged',
    findings: 'Findings',
    cause: 'Cause',
    dependsOn: 'Depends on',
    effect: 'Effect',
    reason: 'Why it matters',
    cure: 'Cure',
    source: 'Source',
    when: 'When',
    story: (title: string) => `What happened (${title})`,
    status: (machine: string) => `pcs status on ${machine} at the end`,
    noStatus: 'No node ran Pacemaker at the end.',
    singlePoints: 'Single points of failure',
    limits: 'Limits of this test',
    total: (scenarios: number, findings: number) =>
      `${scenarios} scenarios, ${findings === 1 ? '1 finding' : `${findings} findings`}`,
  },
  ko: {
    outage: (service: string, seconds: string) => `${service} ${seconds}초 중단`,
    down: (service: string) => `${service} 복구 안 됨`,
    fenced: '펜싱',
    unjudged: '이미 중단되어 판정 제외',
    findings: '발견된 문제',
    cause: '원인',
    dependsOn: '전제',
    effect: '영향',
    reason: '문제가 되는 이유',
    cure: '조치',
    source: '근거',
    when: '상황',
    story: (title: string) => `경과 (${title})`,
    status: (machine: string) => `끝난 시점에 ${machine}에서 실행한 pcs status`,
    noStatus: '끝난 시점에 Pacemaker를 실행하는 노드가 없었습니다.',
    singlePoints: '단일 장애점',
    limits: '이 테스트의 한계',
    total: (scenarios: number, findings: number) => `시나리오 ${scenarios}개, 발견된 문제 ${findings}개`,
  },
};

type Language = keyof typeof WORDS;

const MARKS = { passed: 'ok  ', failed: 'FAIL', 'single-point': 'SPOF', skipped: 'skip' };

const seconds = (ms: number) => (ms / 1000).toFixed(1);

function resultLine(result: ScenarioResult, language: Language): string {
  const { verdict, title, outages, fenced, unjudged, findings, singlePoints, reason } = result;
  const words = WORDS[language];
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
  const words = WORDS[language];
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
  const words = WORDS[language];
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
  const words = WORDS[language];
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
