import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { contentItems } from './content-index';
import { guideItems } from './guide-items';
import { searchText } from './text-search';

async function targets(query: string): Promise<string[]> {
  const found: string[] = [];
  const open = (target: string) => found.push(target);

  for (const item of await searchText([...contentItems(labs, open), ...guideItems(open)], query)) item.run();
  return found;
}

test.each([
  ['Unable to communicate with node2', '#course=gui'],
  ["Error: Unable to communicate with 'web'", '#course=gui'],
  ['pcsd에 접속하지 못한', '#course=gui'],
  ['쿼럼이 무슨 뜻인지', '#course=glossary/quorum'],
  ['내 VM에 직접 구축', 'docs/students/real-machines.md'],
  ['How does the simulator differ from the real thing', 'docs/students/real-machines.md'],
  ['진도를 강사에게 제출', 'docs/students/handing-in.md'],
  ['Look up an error message', 'docs/students/errors.md'],
  ['Move progress to another computer', 'docs/students/saving.md'],
  ['Skip what I know already', 'docs/students/course.md'],
])('"%s" has %s among its first three results', { timeout: 60_000 }, async (query, target) => {
  expect((await targets(query)).slice(0, 3)).toContain(target);
});

test.each(['quorum zebra giraffe', 'how do I', '(.*', '120'])('"%s" finds nothing', async (query) => {
  expect(await targets(query)).toEqual([]);
});
