import { expect, test } from 'vitest';
import { startWorld } from '../lab/worlds/worlds';
import { Simulation } from '../simulation/simulation';
import { TranscriptPlayer } from './transcript-player';

test('a wrong machine or user fails only its own step', async () => {
  const player = new TranscriptPlayer(new Simulation(await startWorld('empty', 1)));
  const whoami = (node: string, user: string) =>
    player.play({ kind: 'step', node, user, cmd: 'whoami', stdin: '', limit: 10, line: 1 });

  expect(await whoami('pc', 'root')).toMatchObject({ rc: 255, stderr: 'quorate: there is no machine pc\n' });
  expect(await whoami('host', 'bob')).toMatchObject({ rc: 1, stderr: expect.stringMatching(/^su: user bob does not/) });
  expect(await whoami('host', 'root')).toMatchObject({ rc: 0, stdout: 'root\n' });
});
