import { expect, test } from 'vitest';
import { readDirective } from './directive';
import { isDirective, parseScript, type ScriptStep } from './script';

const read = (line: string) => readDirective(parseScript(`# first\n${line}`)[0] as ScriptStep);

test('reads a wait and a fault', () => {
  expect(read('wait# 1.5')).toEqual({ wait: 1.5 });
  expect(read('fault# {kind: power, machine: node1, action: off}')).toEqual({
    fault: { kind: 'power', machine: 'node1', action: 'off' },
  });
});

test.each([
  ['wait# soon', 'line 2: invalid number of seconds: soon'],
  ['wait# 0x10', 'line 2: invalid number of seconds'],
  ['wait# 86401', 'line 2: invalid number of seconds'],
  ['fault# {kind: power', 'line 2: invalid fault: {kind: power'],
  ['fault# {kind: power, machine: node1}', 'line 2: invalid fault: fault.action'],
])('refuses %s', (line, message) => {
  expect(() => read(line)).toThrow(message);
});

test('a machine called wait is still a machine', () => {
  expect(isDirective({ machine: 'wait' }, ['node1'])).toBe(true);
  expect(isDirective({ machine: 'wait' }, ['node1', 'wait'])).toBe(false);
});
