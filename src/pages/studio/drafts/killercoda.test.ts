import { expect, it } from 'vitest';
import { checkLab, reviewLab } from '../../../lab/prover/check';
import { findBuiltInLab } from '../built-in';
import { fromKillercoda } from './killercoda';
import { tasksIn } from './killercoda-tasks';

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

it('makes a lab of a scenario, which is proved', async () => {
  const files = fromKillercoda(SCENARIO);
  expect(files['en.md']).toBe(
    '# Two files\n\nMind `<br>`.\n\n## Make it\n\n![plan](one/plan.svg)\n\n```sh node1\n./copy.sh\n```\n\n## Move it\n\nNow `mv b c`, not `rm b`.\n',
  );
  expect(files['solution.sh']).toBe('node1# ./copy.sh\nnode1# mv b c\n');
  expect((await checkLab(files, { find: findBuiltInLab })).findings.filter(({ holds }) => !holds)).toEqual([]);
});

it('starts a scenario without verify that calls apt, and says what is left to do', async () => {
  const assets = { host01: [{ file: 'conf*/**/*.*', target: '/srv' }] };
  const files = fromKillercoda({
    'index.json': JSON.stringify({
      title: 'Tour',
      details: { intro: { background: 'setup.sh' }, steps: [{ text: 'a.md' }], assets },
    }),
    'setup.sh': 'set -e\nif true; then sudo apt-get install \\\n  tree; fi\n',
    'a.md': '`docker ps`{{exec}}',
    'assets/conf1/sub/a.txt': 'a',
  });
  expect(await reviewLab(files, { find: findBuiltInLab })).toEqual([]);
  expect(files['lab.yaml']).toContain('/srv/conf1/sub/a.txt');
  expect(tasksIn(files['lab.yaml'] ?? '').join('\n')).toMatch(
    /^No step has a verify.*\nbefore.sh: .*apt-get.*\nsolution.sh: .*docker.*\n.*Translate/,
  );
});

it('says that the scripts of the last page were left out', () => {
  const files = fromKillercoda({
    'index.json': JSON.stringify({ title: 'Tour', details: { finish: { background: 'clean-up.sh' } } }),
    'clean-up.sh': 'rm a\n',
  });
  expect(files['before.sh']).toBeUndefined();
  expect(tasksIn(files['lab.yaml'] ?? '')).toContainEqual(expect.stringMatching(/left out: clean-up\.sh/));
});

it.each([
  ['{"title": "a", "details": {"assets": {"h": [{"file": "*a*b*c*", "target": "/"}]}}}', /more than 3 wildcards/],
  ['{', /index\.json:1: .*JSON/],
  ['{"title": "a", "details": {"steps": 1}}', /details\.steps/],
  ['{"title": "a", "details": {"intro": {"text": "lost.md"}}}', /lost\.md/],
])('refuses %s', (index, said) => {
  expect(() => fromKillercoda({ 'index.json': index })).toThrow(said);
});
