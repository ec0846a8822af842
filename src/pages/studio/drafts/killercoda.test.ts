import { expect, it } from 'vitest';
import { checkLab } from '../../../lab/prover/check';
import { findBuiltInLab } from '../built-in';
import { fromKillercoda } from './killercoda';

const details = {
  intro: { text: 'intro.md', background: 'setup.sh' },
  steps: [
    { title: 'Make it', text: 'one/text.md', verify: 'one/verify.sh' },
    { title: 'Move it', text: './two.md', verify: 'two.sh' },
  ],
  assets: { host01: [{ file: '*.sh', target: '~/', chmod: '+x' }] },
};

const SCENARIO = {
  'index.json': JSON.stringify({ title: 'Two files', details, backend: { imageid: 'ubuntu' } }),
  'intro.md': 'Mind `<br>`{{}}.<br>',
  'setup.sh': '#!/bin/bash\r\ncat > /root/a <<EOF\r\nhello\r\nEOF\r\n',
  'one/text.md': '![plan](./plan.svg)\n\n```plain\n./copy.sh\n```{{exec}}\n',
  'one/plan.svg': '<svg/>',
  'one/verify.sh': '#!/bin/bash\ngrep hello /root/b || exit 1\n',
  'two.md': 'Now `mv b c`{{execute T1}}, not `rm b`{{copy}}.',
  'two.sh': 'test -f /root/c',
  'assets/copy.sh': '#!/bin/bash\ncp a b\n',
};

it('makes a lab of a scenario, which is proved', { timeout: 60_000 }, async () => {
  const files = fromKillercoda(SCENARIO);
  expect(files['en.md']).toBe(
    '# Two files\n\nMind `<br>`.\n\n## Make it\n\n![plan](one/plan.svg)\n\n```sh node1\n./copy.sh\n```\n\n## Move it\n\nNow `mv b c`, not `rm b`.\n',
  );
  expect(files['solution.sh']).toBe('node1# ./copy.sh\nnode1# mv b c\n');
  expect((await checkLab(files, { find: findBuiltInLab })).findings.filter(({ holds }) => !holds)).toEqual([]);
});

it.each([
  ['{', /index\.json:1: .*JSON/],
  ['{"title": "a", "details": {"steps": 1}}', /details\.steps/],
  ['{"title": "a", "details": {"intro": {"text": "lost.md"}}}', /lost\.md/],
])('refuses %s', (index, said) => {
  expect(() => fromKillercoda({ 'index.json': index })).toThrow(said);
});
