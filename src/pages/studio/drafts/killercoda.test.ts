import { expect, it } from 'vitest';
import { frontMatterOf } from '../../../authoring/explicit/front-matter';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { importExercise } from '../../../authoring/import/import-exercise';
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

it('makes an exercise of a scenario, whose lab keeps its checks and is proved', async () => {
  const { [EXERCISE_FILE]: text = '', ...pictures } = fromKillercoda(SCENARIO);
  expect(pictures).toEqual({ 'one/plan.svg': '<svg/>' });

  const { files, problems } = await importExercise({ file: EXERCISE_FILE, text }, { id: 'a', find: findBuiltInLab });
  expect(problems).toEqual([]);
  expect(files['en.md']).toMatch(
    /^# Two files\n\nMind `<br>`\.\n.*!\[plan\]\(one\/plan\.svg\).*Now `mv b c`, not `rm b`\./s,
  );
  expect(files['solution.sh']).toBe('node1# ./copy.sh\nnode1# mv b c\n');
  expect(files['lab.yaml']).toMatch(/id: step-1\n.*grep hello.*id: step-2\n/s);

  const { findings } = await checkLab({ ...files, ...pictures }, { find: findBuiltInLab });
  expect(findings.filter(({ holds }) => !holds)).toEqual([]);
});

it('leaves out only the script that fails, also after an asset with blank lines', async () => {
  const { [EXERCISE_FILE]: text = '' } = fromKillercoda({
    ...SCENARIO,
    'index.json': JSON.stringify({
      title: 'Two files',
      details: { ...details, intro: { ...details.intro, foreground: 'pull.sh' } },
    }),
    'assets/copy.sh': '#!/bin/bash\n\n\n# Copy\n\n\ncp a b\n',
    'pull.sh': 'true\n\ndocker pull x\n',
  });

  const { files, problems } = await importExercise({ file: EXERCISE_FILE, text }, { id: 'a', find: findBuiltInLab });
  expect(files['before.sh']).toMatch(/cp a b.*hello/s);
  expect(files['before.sh']).not.toContain('docker');
  expect(problems.map(({ message }) => message.en)).toEqual([expect.stringContaining('pull.sh')]);
});

it('sets up a scenario that calls apt on Debian, with its assets and without the scripts of its last page', () => {
  const assets = { host01: [{ file: 'conf*/**/*.*', target: '/srv' }] };
  const files = fromKillercoda({
    'index.json': JSON.stringify({
      title: 'Tour',
      details: { intro: { background: 'setup.sh' }, finish: { background: 'clean-up.sh' }, assets },
    }),
    'setup.sh': 'apt-get install -y tree\n',
    'clean-up.sh': 'rm /srv/notes\n',
    'assets/conf1/sub/a.txt': 'a',
  });

  const { site, before } = frontMatterOf(files[EXERCISE_FILE] ?? '').settings;
  expect(site?.distribution).toBe('debian');
  expect(before).toMatch(/\/srv\/conf1\/sub\/a\.txt.*apt-get install/s);
  expect(before).not.toContain('/srv/notes');
});

it.each([
  ['{"title": "a", "details": {"assets": {"h": [{"file": "*a*b*c*", "target": "/"}]}}}', /can't be read: \*a\*b\*c\*/],
  ['{', /index\.json:1: .*JSON/],
  ['{"title": "a", "details": {"steps": 1}}', /details\.steps/],
  ['{"title": "a", "details": {"intro": {"text": "lost.md"}}}', /lost\.md/],
])('refuses %s', (index, said) => {
  expect(() => fromKillercoda({ 'index.json': index })).toThrow(said);
});
