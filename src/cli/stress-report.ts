/** The text that `quorate stress` prints. */
import type { ScenarioResult } from '../lab/stress/run';
import type { Summary } from '../lab/stress/summary';

const WORDS = {
  en: {
    outage: (service: string, seconds: string) => `${service} out for ${seconds} s`,
    down: (service: string) => `${service} stays down`,
    fenced: 'fenced',
    findings: 'Findings',
    cause: 'Cause',
    when: 'When',
    singlePoints: 'Single points of failure outside the cluster',
    total: (scenarios: number, findings: number) =>
      `${scenarios} scenarios, ${findings === 1 ? '1 finding' : `${findings} findings`}`,
  },
  ko: {
    outage: (service: string, seconds: string) => `${service} ${seconds}초 중단`,
    down: (service: string) => `${service} 복구 안 됨`,
    fenced: '펜싱',
    findings: '발견된 문제',
    cause: '원인',
    when: '상황',
    singlePoints: '클러스터 밖의 단일 장애점',
    total: (scenarios: number, findings: number) => `시나리오 ${scenarios}개, 발견된 문제 ${findings}개`,
  },
};

type Language = keyof typeof WORDS;

const MARKS = { passed: 'ok  ', failed: 'FAIL', 'single-point': 'SPOF', skipped: 'skip' };

export function resultLine({ verdict, title, outages, fenced }: ScenarioResult, language: Language): string {
  const words = WORDS[language];
  const notes = outages.map(({ service, ms, recovered }) =>
    recovered ? words.outage(service, (ms / 1000).toFixed(1)) : words.down(service),
  );
  if (fenced.length > 0) notes.push(`${words.fenced}: ${fenced.join(', ')}`);
  return `${MARKS[verdict]}  ${title[language]}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`;
}

export function summaryText({ findings, singlePoints }: Summary, scenarios: number, language: Language): string {
  const words = WORDS[language];
  const section = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? ['', `${heading}:`, ...lines] : [];
  const found = findings.flatMap(({ finding, scenarios }) => [
    `- ${finding.text[language]}`,
    ...finding.causes.map(({ text }) => `    ${words.cause}: ${text[language]}`),
    `    ${words.when}: ${scenarios.map(({ title }) => title[language]).join('; ')}`,
  ]);
  return [
    ...section(words.findings, found),
    ...section(
      words.singlePoints,
      singlePoints.map(({ text }) => `- ${text[language]}`),
    ),
    '',
    `${words.total(scenarios, findings.length)}\n`,
  ].join('\n');
}
