import { expect, test } from 'vitest';
import { newScenario, practiceCluster } from '../../../authoring/scenario/edit';
import { filesOf } from '../../../authoring/scenario/files';
import { withTicket } from './tickets';

const KOREAN = { title: 'Apache 장애', text: '웹사이트가 열리지 않습니다.' };
const ENGLISH = { title: 'Apache is down', text: 'The website does not open.' };

test.each([
  ['en', KOREAN, 'ko.md'],
  ['ko', ENGLISH, 'en.md'],
] as const)('a ticket that is begun under %s is saved in its own language', (shown, ticket, file) => {
  const begun = withTicket({}, shown, { title: 'Apache', text: '' });
  const { tickets } = withTicket(begun.tickets, begun.language, ticket);
  const files = filesOf({ ...newScenario('a', practiceCluster('pair')), tickets });

  expect(Object.keys(files).filter((name) => name.endsWith('.md'))).toEqual([file]);
});

test('a translation never replaces the other ticket', () => {
  const begun = { title: 'Apache', text: '' };

  expect(withTicket({ en: ENGLISH }, 'ko', begun)).toEqual({ tickets: { en: ENGLISH, ko: begun }, language: 'ko' });
});
