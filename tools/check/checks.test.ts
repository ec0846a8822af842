import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { builtInCauses } from '../../src/drills/library';
import { builtInKinds } from '../../src/drills/tasks/library';
import { summaries } from '../build/labs';
import { listFiles } from '../folders';
import { allChecks } from './checks';
import { chooseChecks } from './choose';

const all = allChecks({ scratch: tmpdir(), cores: 2 }, []);
const both = [...chooseChecks(all, 'release'), ...chooseChecks(all, 'sweep')];

test('no two checks share a name, under which results are kept', () => {
  expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
});

test('the gate or the sweep runs each file with a test that CI leaves out', () => {
  const isLeftOut = (path: string) =>
    path.endsWith('.release.test.ts') ||
    (/\.test\.tsx?$/.test(path) && /\/test-runs['.]|tags: \[?'release'/.test(readFileSync(path, 'utf8')));
  const files = ['src', 'test', 'tools'].flatMap((folder) => listFiles(folder).map((path) => `${folder}/${path}`));
  const leftOut = files.filter(isLeftOut);
  const operands = new Set(both.flatMap(({ command }) => command));

  expect(leftOut).toContain('src/corosync/quorum.test.ts');
  expect(leftOut.filter((path) => !operands.has(path))).toEqual([]);
});

test('the gate runs Playwright once, without choosing files or tests', () => {
  const commands = chooseChecks(all, 'release').map(({ command }) => command.slice(1).join(' '));

  expect(commands.filter((command) => command.includes('playwright'))).toEqual([
    expect.stringMatching(/cli\.js test --workers=\d+ --output=\S+$/),
  ]);
});

test('every lab, cause and kind of task is proved', () => {
  const proofs = [
    ...summaries('labs').map(({ id }) => `lab check --strict ${id}`),
    ...builtInCauses().map(({ id }) => `drill check ${id}`),
    ...builtInKinds().map(({ id }) => `task check ${id}`),
    ...builtInKinds(1)
      .filter((first) => !builtInKinds().some((kind) => isDeepStrictEqual(kind, first)))
      .map(({ id }) => `task check --edition 1 --only solution,mistake ${id}`),
  ];

  expect(proofs.filter((proof) => !both.some(({ command }) => command.join(' ').endsWith(proof)))).toEqual([]);
});
