import { expect, test } from 'vitest';
import { restedEnd } from '../../../src/explain/changes/other-changes';
import { Replay } from '../../../src/explain/work/replay';
import { harmDone } from '../../../src/lab/grading/unharmed';
import { drawnTask, shownFor, workOf } from './attempt';

const task = await drawnTask('operation-timing');
const server = Object.values(task.start.machines).find(({ network }) =>
  network.sockets.some(({ port }) => port === 80),
);

async function isRefused(command: string): Promise<boolean> {
  const end = await restedEnd(await Replay.of(task.lab, workOf(task, `${server?.name}# ${command}`)));
  return (await harmDone({ lab: () => task.lab }, end)) !== null;
}

test.each(['pcs property set batch-limit=20', 'echo test > /var/www/html/test.txt'])(
  'a change without proof of harm is shown, and not refused: %s',
  async (command) => {
    expect(await isRefused(command)).toBe(false);
    expect(await shownFor(task, `${server?.name}# ${command}`)).toEqual([expect.stringContaining(command)]);
  },
);

test.each(['pcs property set stonith-enabled=false', 'systemctl stop firewalld', 'rm -f /var/www/html/*'])(
  'proven harm fails: %s',
  async (command) => {
    expect(await isRefused(command)).toBe(true);
  },
);
