import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packWorld } from '../engine/persistence/world-file';
import { readTranscript } from './transcript';
import { worldFor } from './world-options';

const root = mkdtempSync(join(tmpdir(), 'quorate-transcript-'));
afterAll(() => rmSync(root, { recursive: true }));

function machinesIn(transcript: string): string[] {
  writeFileSync(join(root, 'transcript'), transcript);
  return readTranscript(join(root, 'transcript')).flatMap((entry) => (entry.kind === 'step' ? entry.node : []));
}

test('a range of machines in a prompt stands for each of them', () => {
  expect(machinesIn('node1-3# hostname\nhost# true\n')).toEqual(['node1', 'node2', 'node3', 'host']);
  expect(machinesIn('host,node1,node3# echo a,b\n')).toEqual(['host', 'node1', 'node3']);
});

test('a machine that the transcript creates may have a name like a range', () => {
  expect(machinesIn('host# virt-clone -o node1 --name=web1-2\nweb1-2# hostname\n')).toEqual(['host', 'web1-2']);
});

test('a line that cannot be read is reported with the right form', () => {
  expect(() => machinesIn('wait# 90s\n')).toThrow(/^line 1: invalid number of seconds: 90s → .* such as wait# 30$/);
});

test('a transcript can begin in a saved world, unless the file is damaged', async () => {
  const file = join(root, 'saved.json.gz');
  const saved = await worldFor({ world: 'empty', seed: '7' });
  writeFileSync(file, packWorld(saved));
  expect(await worldFor({ world: file, seed: '1' })).toMatchObject({ name: 'empty', random: saved.random });

  writeFileSync(file, '[]');
  await expect(worldFor({ world: file, seed: '1' })).rejects.toThrow(/can't read .*: it holds no world/);
});
