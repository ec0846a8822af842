import { expect, test } from 'vitest';
import { Source } from './source';
import { translations } from './translations';

const lines = (path: string, text: string) => translations(new Source(path, text)).map(({ line }) => line);

test.each([
  "type Language = 'ko' | 'en';",
  'interface Text { readonly ko: string; readonly en: string }',
  'let text: { en: string; ko: string };',
  "const unit = language === 'ko' ? a : b;",
  "if ('en' !== language) run();",
  "switch (language) { case 'ko': }",
])('refuses %s outside src/text', (statement) => {
  expect(lines('src/lab/grading/messages.ts', `\n${statement}`)).toEqual([2]);
  expect(lines('src/text/translated.ts', statement)).toEqual([]);
});

test.each([
  "const a = { ko: '홈', en: 'Home' };",
  'const a = `홈`;',
  'const a = <b>홈</b>;',
  'const a = <b title="홈" />;',
])('refuses %s in a component', (statement) =>
  expect(lines('src/pages/student/Home.tsx', `\n${statement}`)).toEqual([2]),
);

test('allows Korean text in catalogs, tables and tests, and below the interface', () => {
  const pair = "const a = { ko: '홈', en: 'Home' };";
  const allowed = [
    'src/cli/incident/messages.ts',
    'src/cli/lab-messages.ts',
    'src/cli/lab.test.ts',
    'src/pages/student/pages.ts',
    'src/drills/topics.ts',
  ];
  expect([...allowed, 'src/cli/lab.ts'].filter((path) => lines(path, pair).length > 0)).toEqual(['src/cli/lab.ts']);
});

test('lets a language be chosen, compared with another and named in a comment', () => {
  const text = "set({ language: 'ko' }); const same = language === previous; // 한국어";
  expect(lines('src/pages/student/menus.tsx', text)).toEqual([]);
});
