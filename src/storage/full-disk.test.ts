import { expect, test } from 'vitest';
import { readFile, writeFile } from '../machine/files';
import { makeMachine } from '../machine/image';
import { writeOrDrop, writeOrFail } from './full-disk';
import { setMountTable } from './mounts';
import { reserve, spaceLeft } from './space';

const APPEND = { time: 0, append: true };

function fullMachine() {
  const machine = makeMachine({ name: 'node1', nics: [], time: 0 });
  setMountTable(machine, [{ source: 'tmpfs', target: '/', type: 'tmpfs', options: 'size=9000000k' }], 0);
  writeFile(machine, '/root/log', 'first\n', APPEND);
  reserve(machine, '/ballast', spaceLeft(machine, '/') ?? 0, APPEND);
  return machine;
}

test('a log on a full disk grows to the end of its last block, and no further', () => {
  const machine = fullMachine();

  writeOrDrop(machine, '/root/log', 'second\n', APPEND);
  writeOrDrop(machine, '/root/log', 'x'.repeat(4096), APPEND);

  expect(readFile(machine, '/root/log')).toBe('first\nsecond\n');
});

test('a server that must know gets an error for a new file', () => {
  expect(() => writeOrFail(fullMachine(), '/root/order', 'tea', APPEND)).toThrow(
    expect.objectContaining({ code: 'ENOSPC' }),
  );
});
