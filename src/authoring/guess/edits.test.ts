import { expect, test } from 'vitest';
import type { Edit } from '../build/command';
import { savingOf } from '../build/saving';
import { shownEdit } from './edits';
import { readGuide } from './guide';
import { guessWriteMode } from './write-mode';

const block = (...lines: string[]) => ['', '```bash', ...lines, '```', ''].join('\n');
const read = (text: string) => readGuide(`# Lab\n${block('pcs cluster setup c oak elm')}\n## Next\n\n${text}`);

const saved = (edit: Edit, present: string) => savingOf({ ...edit, write: guessWriteMode(edit, present) }, present);

const EDITOR = 'vi /etc/a.conf';
const SETTING = 'id_source = "uname"';

test.each([
  block(EDITOR, 'id_source = "none" -> "uname"'),
  block('vi +12 /etc/a.conf', '.....', `12   ${SETTING}   <- here`, ':wq'),
  block('sync', '', '# adjust /etc/a.conf', `${SETTING} # uncomment`, '', '# Then flush', 'sync -f'),
  block('# edit the file /etc/a.conf on both nodes', SETTING),
  `${block(EDITOR)}Write:${block(SETTING)}Then run:${block('sync -f')}`,
])('%j changes the setting on both nodes', async (text) => {
  const { steps, omissions } = await read(text);
  const savings = steps.flatMap(({ file, machines }) =>
    file ? { ...saved(file, '# id_source = "none"\n'), machines } : [],
  );

  expect(savings).toEqual([
    { command: expect.stringContaining(`|${SETTING}|' /etc/a.conf`), unwritten: [], machines: ['oak', 'elm'] },
  ]);
  expect(omissions).toEqual([]);
});

test.each([
  ['Edit /etc/a.conf, and set id_source to match your site.', '/etc/a.conf'],
  ['Set the `id_source` option in `/etc/a.conf` to `uname`.', '/etc/a.conf'],
  [`Create \`/etc/exports\`:${block('oak# cat /etc/exports', '/srv *(rw)')}`, '/etc/exports'],
  [`Then:${block(SETTING)}`, SETTING],
  [block('fdisk /dev/sdb', 'pvcreate /dev/sdb1 /dev/sdb2'), 'fdisk /dev/sdb'],
  [block('pcs stonith create f <agent>'), '<agent>'],
])('%j is known not to be played', async (text, words) => {
  expect((await read(text)).omissions.map(({ what }) => what)).toEqual([expect.stringContaining(words)]);
});

test.each([
  `${block(EDITOR)}Find:${block('id_source = "none"')}Change it to:${block(SETTING)}`,
  `${block(EDITOR)}Look for:${block('# id_source = "none"')}It has to read as follows.${block(SETTING)}`,
  `${block(EDITOR)}Find:${block('Require local')}Change it to:${block('# let everybody in', 'Allow from all')}`,
  `${block(EDITOR)}변경 전${block('Require local')}변경 후${block('Allow from all')}`,
  `${block(EDITOR)}이 줄을${block('Require local')}다음과 같이 고칩니다.${block('Allow from all')}`,
  `${block(EDITOR)}In /etc/a.conf, change this line:${block('Require local')}to${block('Allow from all')}`,
  `${block(EDITOR)}In /etc/a.conf, change this line:${block('Require local')}so that it reads:${block('Allow all')}`,
  `${block(EDITOR)}Write:${block(SETTING)}You then see:${block('Done.')}`,
  block(EDITOR, '# Add this line:', `# ${SETTING}`),
  block(`# ${EDITOR}`, '# grep id_source /etc/a.conf', SETTING),
])('%j writes nothing, and leaves the editor for the author to answer', async (text) => {
  const { steps } = await read(text);

  expect(steps.filter(({ file }) => file)).toEqual([]);
  expect(steps).toContainEqual(expect.objectContaining({ command: EDITOR, opensEditor: false }));
});

test.each([
  [`Create /etc/b.conf:${block('size = 2')}At the next start you see:${block('size is 2')}`, 'size = 2'],
  [`${block(EDITOR)}Find:${block('Require local')}In /etc/a.conf, change it to:${block('Allow all')}`, 'Allow all'],
  [`In /etc/a.conf, change this line:${block('Require local')}to${block('Allow all')}`, ''],
  [`${block(EDITOR, 'a = 1')}Create /etc/b.conf:${block('b = 2')}You then see:${block('b is 2')}`, 'a = 1,b = 2'],
])('%j writes only %j', async (text, lines) => {
  expect((await read(text)).steps.flatMap(({ file }) => file?.lines ?? []).join()).toBe(lines);
});

test('a described setting that the file lacks is not written', () => {
  expect(savingOf({ path: '/etc/a', lines: ['it=1'], write: 'settings' }, 'a=2')).toEqual({ unwritten: ['it=1'] });
});

test('a whole file replaces the present one, unless it has an ellipsis', () => {
  const lines = ['global', ...Array.from({ length: 10 }, (_, at) => `  option ${at}`)];
  expect(saved(shownEdit('/etc/a', lines), 'global\n').command).toMatch(/^cat > /);
  expect(saved(shownEdit('/etc/a', [...lines, '...']), 'global\n').command).toMatch(/^cat >> /);
});

test('a command that was taken for output is reported', async () => {
  const { steps, unplayed } = await read(block('oak# pcs status', 'pcs resource enable web'));

  expect(steps.map(({ command }) => command)).not.toContain('pcs resource enable web');
  expect(unplayed.map(({ message }) => message.en)).toContainEqual(expect.stringMatching(/not played: pcs status$/));
});
