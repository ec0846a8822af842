import { expect, test } from 'vitest';
import { readFile, realPath, removeDirectory, removeFile, rename, writeFile } from './files';
import { addProcess } from './systemd/processes';
import { loneMachine } from './testing';

const PROGRAM = '/opt/app/bin/server';
const time = 0;

function runningProgram() {
  const { world, machine } = loneMachine();
  writeFile(machine, PROGRAM, 'first', { time, mode: 0o755, makeParents: true });

  const pid = addProcess(world, machine, { command: `${PROGRAM} --daemon`, unit: null });
  return { machine, exe: `/proc/${pid}/exe` };
}

test('a process follows its file when a directory above it is renamed', () => {
  const { machine, exe } = runningProgram();
  rename(machine, '/opt/app', '/opt/old', { time });

  expect(realPath(machine, exe)).toBe('/opt/old/bin/server');
});

test('a process keeps its file when a directory above it is removed, and the name is used again', () => {
  const { machine, exe } = runningProgram();
  removeDirectory(machine, '/opt/app', { time, recursive: true });
  writeFile(machine, PROGRAM, 'second', { time, mode: 0o755, makeParents: true });

  expect(realPath(machine, exe)).toBe(`${PROGRAM} (deleted)`);
  expect(readFile(machine, exe)).toBe('first');
});

test('removing a file with a shorter name changes nothing', () => {
  const { machine, exe } = runningProgram();
  writeFile(machine, '/opt/app/bin/serve', '', { time, mode: 0o755 });
  removeFile(machine, '/opt/app/bin/serve', { time });

  expect(realPath(machine, exe)).toBe(PROGRAM);
});
