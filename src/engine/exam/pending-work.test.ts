import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { TerminalSession } from '../../shell/terminal';
import { Simulation } from '../../simulation/simulation';
import { pendingWorkIn } from './pending-work';

const start = await startWorld('bare', 1);

test.each([
  ['(sleep 60; touch a) &', '(sleep 60; touch a)'],
  ['sleep 60 | cat &', 'sleep 60 | cat'],
  ['sleep 60 & disown', 'sleep 60'],
  ["bash -c 'sleep 60 &'", 'sleep 60'],
])('%s is pending until it ends', async (line, command) => {
  const { processes, runtime } = Simulation.ofFork(start);
  const terminal = new TerminalSession(processes, { machine: 'node1', columns: 80, rows: 24, output: () => {} });

  terminal.input(`${line}\r`);
  await runtime.run(start.now + 5000);
  expect(pendingWorkIn(processes)).toEqual([{ kind: 'job', machine: 'node1', command }]);

  await runtime.run(start.now + 70_000);
  expect(pendingWorkIn(processes)).toEqual([]);
});

test('a job that no terminal started is not named', async () => {
  const simulation = Simulation.ofFork(start);
  await simulation.command('node1', 'sleep 60 &> /dev/null &');

  expect([...simulation.processes.processes].some(({ job }) => job)).toBe(true);
  expect(pendingWorkIn(simulation.processes)).toEqual([]);
});
