import { expect, test } from 'vitest';
import { savingOf } from '../build/saving';
import { withInput } from '../script-text';
import { hereDocumentOf, innerLines, withoutLine } from './inner-lines';

test('a statement is left out with its continuation, and one that only looks is not tried', () => {
  const lines = ['primitive ip IPaddr2 \\', 'params ip=10.1.1.9', 'verify', 'order first a ip', 'commit'];
  const command = withInput('crm configure', lines.join('\n'));

  expect(innerLines(lines, true).map((line) => hereDocumentOf(withoutLine(command, lines, line)))).toEqual([
    lines.slice(2),
    lines.toSpliced(3, 1),
  ]);
});

test('a line that two sections have is left out of one at a time', () => {
  const lines = ['[a]', 'on=1', '# Also here', '[b]', 'on=1'];
  const command = withInput('cat > /etc/x', lines.join('\n'));

  expect(innerLines(lines, false).map((line) => hereDocumentOf(withoutLine(command, lines, line)))).toEqual([
    lines.toSpliced(1, 1),
    lines.toSpliced(4, 1),
  ]);
});

test('a replaced setting is left out of its sed command', () => {
  const saved = (...lines: string[]) => savingOf({ path: '/etc/x', lines, write: 'settings' }, 'a = 0\nb = 0').command;

  expect(withoutLine(saved('a=1', 'b=2') ?? '', ['a=1', 'b=2'], { at: 0, length: 1 })).toBe(saved('b=2'));
});
