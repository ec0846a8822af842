import { expect, test } from 'vitest';

/** Each name, and what the same thing must no longer be called. docs/students/README.md explains the names. */
const RETIRED = {
  course: /\btracks?\b|tutorial|your skills|ten-minute|(recommended|lecture) order|트랙|튜토리얼|내 역량|10분 복습/i,
  lab: /\bexercises?\b|guided|puzzle|challenge mode|연습 ?문제|(안내|도전) 모드/i,
  fault: /disaster|of the day|재난|오늘의 장애/i,
  test: /\btrials?\b|테스트 항목/i,
  drill: /troubleshoot\b|hidden fault|drill set|문제 해결|숨은 결함/i,
  exam: /(practical|mock) exam|\bpapers?\b|\bsittings?\b|실기 시험|모의 ?시험|문제지/i,
  sandbox: /practice cluster|live demo|workspace|\bworlds?\b|연습용 클러스터|라이브 데모|작업 화면|실습 환경/i,
  backup: /open saved work|저장한 작업 열기/i,
  'stress test': /more faults|다른 장애도 시험/i,
  shop: /상점/,
  skill: /any topic|모든 주제/i,
  result: /\breviews?\b|debrief|해설/i,
};

const SOURCES = import.meta.glob<string>(
  ['./**/*messages.ts', '../shared/**/*messages.ts', '../messages/{en,ko}.ts', './pages.ts', './dock/extras.ts'],
  { query: '?raw', import: 'default', eager: true },
);

/** Comments, imports, interpolated code, and the words by which the search still finds a page. */
const NOT_SHOWN = /^\s*(\/\/|\/?\*|import ).*|\$\{[^{}]*\}|const PAGE_KEYWORDS[^;]*/gm;
const STRING = /(['"`]).*?\1:?/g;

const TEXTS = Object.entries(SOURCES).flatMap(([path, source]) => {
  const strings = source.replace(NOT_SHOWN, '').match(STRING) ?? [];
  return strings.filter((text) => !text.endsWith(':')).map((text) => ({ path, text }));
});

/** In a lab with steps, this is the name of a step's graded part, and not another name for a lab. */
const EXERCISE = /exercise|연습문제/gi;

const textsWith = (pattern: RegExp) =>
  TEXTS.filter(({ path, text }) => pattern.test(path.startsWith('./stepped/') ? text.replace(EXERCISE, '') : text));

test.each(Object.entries(RETIRED))("the learner's messages have one name for the %s", (name, retired) => {
  expect(textsWith(new RegExp(name))).not.toEqual([]);
  expect(textsWith(retired)).toEqual([]);
});

test('only the stress test speaks of scenarios, and only a lab has a next step', () => {
  const foldersWith = (pattern: RegExp) => new Set(textsWith(pattern).map(({ path }) => path.split('/')[1]));

  expect(foldersWith(/scenario|시나리오/i)).toEqual(new Set(['stress']));
  expect(foldersWith(/next step|다음 단계/i)).toEqual(new Set(['stepped']));
});

test('only the panels that show Booth speak of tickets', () => {
  const folders = textsWith(/ticket|티켓/i).map(({ path }) => path.split('/')[1]);

  expect(new Set(folders)).toEqual(new Set(['figure', 'lanes', 'timeline', 'topology']));
});
