/** Properties of explicit Markdown, tried on the exercises of this folder and on generated ones. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { corrected } from '../../src/authoring/explicit/correct';
import { frontMatterOf } from '../../src/authoring/explicit/front-matter';
import { marksIn } from '../../src/authoring/explicit/marks';
import { planOf } from '../../src/authoring/explicit/plan';
import { readExplicit } from '../../src/authoring/explicit/read';
import { guessExercise } from '../../src/authoring/guess/guess';
import { readGuide } from '../../src/authoring/guess/guide';
import { readDocument } from '../../src/authoring/guess/reading';
import { listFolder } from '../../tools/folders';

const FOLDER = 'test/cases/exercises';
const EXERCISES = listFolder(FOLDER).map((name) => readFileSync(`${FOLDER}/${name}`, 'utf8'));

/** Each of these sways a guess. */
const SENTENCES = [
  'Never run this:',
  'On both nodes:',
  'Repeat this on the other node.',
  'This must fail.',
  'Edit /etc/motd:',
  'In /etc/selinux/config, set SELINUX to permissive.',
  'We also have web9 (10.3.3.9), and no fencing.',
  'The failover will fail.',
  '## Cleanup',
  '활성 노드에서 실행합니다.',
  '다음 명령은 실행하지 마세요.',
];
const CODE = [
  '```\n[root@a2 ~]# useradd kim\n[root@a2 ~]# id kim\nuid=1000(kim)\n```',
  '```bash\n# prepare\ndnf install httpd\npcs node standby <node>\n```',
  "1. Write it:\n   ```sh\n   cat > /tmp/a <<'E'\n   one\n\n   E\n   ```",
  '```ini\nname = value\n```',
  '```sh\nvi /etc/hosts\n```',
  '```console a1\n$ hostname\na1\n```',
  'Run `systemctl enable --now httpd` and `mkdir -p /srv/a`.',
  '| 1 | `groupadd -g 900 staff` |',
  '    a1# targetcli\n    /> ls\n    /> exit',
];

const generated = fc
  .array(fc.constantFrom(...SENTENCES, ...CODE), { minLength: 3, maxLength: 10 })
  .map((parts) => ['```\na1# date\n```', ...parts].join('\n\n'));
const texts = fc.oneof(generated, fc.constantFrom(...EXERCISES));
const RUNS = { seed: 1, numRuns: 60 };

const explicit = async (text: string) => (await guessExercise(await readDocument({ file: 'a.md', text }))).markdown;

function meaningOf(markdown: string) {
  const { steps, settings, problems } = readExplicit(markdown);
  const said = steps.map(({ form, reading, text, input }) => ({ reading, input, text: form !== 'sentence' && text }));
  return { said, settings, problems };
}

function reworded(markdown: string, sentences: readonly string[]): string {
  let count = 0;
  const next = () => sentences[count++ % sentences.length];

  const cells = readExplicit(markdown).cells.map(({ kind, lines }) => {
    const text = lines.join('\n');
    if (kind === 'block') return text;
    return ['', ...marksIn(text).map(({ from, to }) => `${next()} ${text.slice(from, to)}`), next(), ''].join('\n');
  });
  return frontMatterOf(markdown).head + cells.join('\n');
}

test('importing explicit Markdown again changes nothing', async () => {
  const property = fc.property(texts, async (text) => {
    const markdown = await explicit(text);
    expect(readExplicit(markdown).problems).toEqual([]);
    expect(await explicit(markdown)).toBe(markdown);
  });
  await fc.assert(property, RUNS);
});

test('rewording its prose changes neither a step nor the start', async () => {
  const wordings = fc.array(fc.constantFrom(...SENTENCES), { minLength: 1 });
  const property = fc.property(texts, wordings, async (text, sentences) => {
    const markdown = await explicit(text);
    expect(meaningOf(await explicit(reworded(markdown, sentences)))).toEqual(meaningOf(markdown));
  });
  await fc.assert(property, RUNS);
});

test.each<[string, (text: string) => string]>([
  ['a byte order mark and CRLF', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['decomposed Hangul', (text) => text.normalize('NFD')],
  ['spaces at the ends of lines', (text) => text.replaceAll('\n', '  \n')],
  ['no-break spaces', (text) => text.replaceAll(' ', '\u00a0')],
  ['an empty first line and no last line end', (text) => `\n${text.trimEnd()}`],
  ['empty lines between its blocks', (text) => text.replaceAll('```\n```', '```\n\n```')],
])('it reads alike with %s', async (_, saved) => {
  const markdown = await explicit([...CODE, '```\na1# echo 안녕 > /etc/motd\n```'].join('\n\n'));
  expect(meaningOf(await explicit(saved(markdown)))).toEqual(meaningOf(markdown));
});

test('a block that is added later is guessed, and the start follows it until the author changes that', async () => {
  const markdown = await explicit('a1# date\na2# date');
  const added = '\nOn a2:\n\n```\nsystemctl start httpd\n```\n';

  const { said, settings } = meaningOf(await explicit(markdown + added));
  expect(said[2]?.reading).toMatchObject({ machines: ['a2'], doubts: ['machine'] });
  expect(settings.before).toContain('install httpd');

  const stated = corrected(markdown, { kind: 'settings', settings: { before: 'a1# true' } });
  expect(meaningOf(await explicit(stated + added)).settings.before).toBe('a1# true');
});

test('an editor is opened on the machine that gets its text', async () => {
  const { markdown } = await readGuide('```sh a1\nvi /etc/motd\n```\n```text a2 file=/etc/motd replace\nHello\n```');
  expect(markdown).toContain('```sh a2\nvi /etc/motd');
});

test('too many commands are refused, even if they are only mentioned', async () => {
  await expect(explicit('Never run `ls a`.\n'.repeat(501))).rejects.toThrow('more than 500 commands');
});

test('a guide is played as it states, whatever its sentences say', async () => {
  const { steps } = await readGuide('Never run this on a1:\n```sh a2\nreboot\n```\nRun:\n```sh show\ndate\n```');
  expect(steps).toMatchObject([{ command: 'reboot', machines: ['a2'], line: 3 }]);
});

test.each([
  ['Try:\n```sh a1 fials\nls\n```', 'a.md:2: "fials" is unknown'],
  ['---\nquorate:\n  pasword: a\n---\na1# date', /a\.md:3: .*pasword/],
])('a misspelling is refused at its line: %j', async (text, message) => {
  await expect(explicit(text)).rejects.toThrow(message);
});

test.each(['sh Terminal', 'bash setup.sh', 'sh Add the group'])('the fence "%s" names no machine', async (info) => {
  const { said, settings } = meaningOf(await explicit(`a1# useradd kim\n\n\`\`\`${info}\ngroupadd staff\n\`\`\``));
  expect(said[1]?.reading.machines).toEqual(['a1']);
  expect(settings.nodes).toEqual(['a1']);
});

test.each([
  ['a prompt outside the fences', 'Then:\n\na1# date\n\n```output\n```', { action: 'show' }],
  ['a block after a path', '/etc/motd를 아래 내용으로 바꾼다.\n```\nHello\n```', { file: '/etc/motd' }],
])('%s is asked about', async (_, text, reading) => {
  const { said } = meaningOf(await explicit(`a1# useradd kim\n\n${text}`));
  expect(said[1]?.reading).toMatchObject({ ...reading, doubts: ['run'] });
});

test('a guess awaits confirmation, which lasts until something else is guessed', async () => {
  const isUnconfirmed = async (text: string) => meaningOf(await explicit(text)).settings.unconfirmed === true;
  const property = fc.property(generated, async (text) => {
    const markdown = await explicit(text);
    const confirmed = corrected(markdown, { kind: 'confirmPlan' });

    expect(await isUnconfirmed(markdown)).toBe(true);
    expect(await isUnconfirmed(confirmed)).toBe(false);
    expect(await isUnconfirmed(`${confirmed}\nA common mistake:\n\n\`\`\`\na1# chmod 777 /srv\n\`\`\``)).toBe(true);
  });

  await fc.assert(property, { ...RUNS, numRuns: 15 });
  expect(await isUnconfirmed('```sh a1\nuseradd kim\n```')).toBe(false);
});

test('the plan has every step once, in order', async () => {
  const property = fc.property(texts, async (text) => {
    const { cells, steps } = readExplicit(await explicit(text));
    expect(planOf(cells).flatMap((item) => item.steps)).toEqual(steps.filter(({ form }) => form !== 'sentence'));
  });
  await fc.assert(property, RUNS);
});
