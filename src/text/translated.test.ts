import { expect, test } from 'vitest';
import { asTranslated, joined } from './translated';

const nodes = { ko: '실행 중인 노드: a, b', en: 'It runs on a, b.' };
const tried = { ko: '테스트했습니다.', en: 'It was tried.' };

test('a Korean sentence that ends in names does not run into the next', () => {
  expect(joined(nodes, tried)).toEqual({
    ko: '실행 중인 노드: a, b. 테스트했습니다.',
    en: 'It runs on a, b. It was tried.',
  });
});

test('a command and the last sentence stay as they are', () => {
  expect(joined(asTranslated('pcs status'), tried, nodes).ko).toBe('pcs status 테스트했습니다. 실행 중인 노드: a, b');
});
