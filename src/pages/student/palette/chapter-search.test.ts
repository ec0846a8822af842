import { expect, test } from 'vitest';
import { searchChapters } from './chapter-search';

async function targets(query: string): Promise<string[]> {
  const found: string[] = [];
  for (const item of await searchChapters(query, (target) => found.push(target))) item.run();
  return found;
}

test.each(['Unable to communicate with node2', "Error: Unable to communicate with 'web'", 'pcsd에 접속하지 못한'])(
  '"%s" leads to the chapter that explains it',
  async (query) => {
    expect((await targets(query)).slice(0, 3)).toContain('#course=gui');
  },
);

test.each(['quorum zebra', '(.*', '120'])('"%s" is in no chapter', async (query) => {
  expect(await targets(query)).toEqual([]);
});
