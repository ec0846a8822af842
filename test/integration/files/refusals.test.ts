import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { problemMessages } from '../../../src/classroom/live/messages';
import { submissionsInFile } from '../../../src/classroom/roster/submissions';
import { readResultHeader } from '../../../src/classroom/server/result-header';
import { readFiles } from '../../../src/cli/incident/read-files';
import { labCommand } from '../../../src/cli/lab';
import { readTranscript } from '../../../src/cli/transcript';
import { codeOf, readAs } from '../../../src/engine/class/code';
import { TEXT_MAX } from '../../../src/engine/class/code-text';
import { resultSchema } from '../../../src/engine/class/result';
import { unpackWorld } from '../../../src/engine/persistence/world-file';
import { TEMPLATES } from '../../../src/lab/format/templates';

const folder = mkdtempSync(join(tmpdir(), 'quorate-refusals-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

test('a transcript in Windows-1252 is refused, and does not run as Chinese', () => {
  const path = file('western.txt', Buffer.from('node1# echo Größe\n', 'latin1'));

  expect(() => readTranscript(path)).toThrow('neither UTF-8 nor UTF-16 nor CP949');
});

test.each(['', '\n# Only a comment\n'])('a transcript without commands says so: %j', (text) => {
  const path = file('empty.txt', text);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);

  expect(() => readTranscript(path)).toThrow('has no commands');
  expect(readTranscript(path, [], true)).toEqual([]);
  expect(stderr).toHaveBeenCalledWith(`quorate: ${path} has no commands\n`);
});

test('a truncated world is called incomplete', async () => {
  const world = readFileSync('test/released/1.4.0/worlds/ailing.json.gz');

  await expect(unpackWorld(world.subarray(0, 1_000))).rejects.toThrow(
    'damaged or incomplete: copy or download it again',
  );
});

test('a result over its limit is called too large, as a file and as a code', async () => {
  const result = { quorate: 'result', run: 'x'.repeat(TEXT_MAX) };
  const [submission] = await submissionsInFile('large.json', new Blob([JSON.stringify(result)]));

  expect(() => readAs(resultSchema, submission?.text ?? '')).toThrow('too-large');
  expect(() => readAs(resultSchema, codeOf(result))).toThrow('too-large');
}, 60_000);

test('a log over its limit is told of that limit', () => {
  const line = 'Jan  9 10:00:00 node1 pacemaker-controld[900]: notice: Node node2 state is now lost\n';
  const path = file('messages', line.repeat(20_000));
  truncateSync(path, 320 * 2 ** 20);

  expect(() => readFiles([path])).toThrow('the limit of 300 MB for a log');
});

test('a malformed result gets no advice about names', () => {
  expect(() => readResultHeader('{')).toThrow('invalid');
  expect(problemMessages.en.invalid).not.toContain('name');
});

test('a link that no browser would open is refused', async () => {
  const lab = TEMPLATES.find(({ name }) => name === 'small')!.files('small');
  for (const [path, text] of Object.entries(lab)) file(`small/${path}`, text);
  file('small/handout.pdf', createHash('shake256', { outputLength: 1_600_000 }).digest());
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);

  const packing = labCommand(['pack', join(folder, 'small'), '--link', 'https://class.test/']);

  await expect(packing).rejects.toThrow('browsers open at most 2000000');
  expect(stdout).not.toHaveBeenCalled();
}, 60_000);
