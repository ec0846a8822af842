import { expect, test } from 'vitest';
import type { LabMode } from '../../lab/grading/display';
import { testWorld } from '../../shell/testing';
import type { Failure } from '../../shell/tty';
import type { Lock } from '../../world/lab';
import type { EngineContext } from '../context';
import { attemptPolicy } from '../policy/attempt-policy';
import { answerErratum } from './errata';

const FAILURE: Failure = {
  why: 'failure',
  line: 'systemctl start --enable pcsd',
  machine: 'node1',
  status: 1,
  output: "systemctl: unrecognized option '--enable'\n",
};

function engineIn(mode: LabMode, locked: Lock[] = [], text = ''): EngineContext {
  const world = { ...testWorld({}), lab: { id: 'any', reached: {}, locked } };
  const act: EngineContext['act'] = async (action) => action();
  const policy = attemptPolicy({ progress: world.lab, mode });

  return { world, lab: 'any', policy, labSession: { text: () => text }, act } as unknown as EngineContext;
}

test.each<[string, LabMode, Lock[], string | undefined]>([
  ['a guided lab', 'guided', [], 'start-enable'],
  ['a lab that locks only faults', 'guided', ['faults'], 'start-enable'],
  ['challenge mode', 'challenge', [], undefined],
  ['a drill', 'guided', ['faults', 'host', 'diagnosis', 'why', 'causes'], undefined],
  ['an exam', 'guided', ['hints'], undefined],
])('errata in %s', async (_, mode, locked, id) => {
  expect((await answerErratum(engineIn(mode, locked), FAILURE, null))?.id).toBe(id);
});

test('a note about syntax is shown in challenge mode and in exams too', async () => {
  const failure = { ...FAILURE, line: 'pcs status wait', status: 1, output: 'Usage: pcs status [commands]...' };
  const note = await answerErratum(engineIn('challenge', ['hints', 'diagnosis']), failure, null);
  expect(note?.fix).toEqual([{ machine: 'node1', command: 'crm_resource --wait' }]);
});

test('a kind of mistake is explained, unless help is withheld or the lab itself shows the line', async () => {
  const failure = { ...FAILURE, line: 'pcs resource stop web', output: 'Usage: pcs resource' };
  expect((await answerErratum(engineIn('guided'), failure, null))?.id).toBe('start-stop');
  expect(await answerErratum(engineIn('challenge'), failure, null)).toBeNull();
  expect(await answerErratum(engineIn('guided', [], 'Try `pcs resource stop web`.'), failure, null)).toBeNull();
});

test('a line of the lab’s solution is explained when it fails', async () => {
  const failure = { ...FAILURE, line: 'drbdadm up r0', output: 'No valid meta data found' };
  const text = '<details><summary>Solution</summary>\n\n`drbdadm up r0`\n\n</details>';
  expect((await answerErratum(engineIn('guided', [], text), failure, null))?.id).toBe('drbd-no-metadata');
});

test('a stored file that is no longer valid leaves the course’s errata working', async () => {
  expect((await answerErratum(engineIn('guided'), FAILURE, 'not: errata'))?.id).toBe('start-enable');
});
