import { expect, test } from 'vitest';
import { withInput } from '../script-text';
import { withoutEachStatement } from './crm-session';

const LINES = ['primitive ip IPaddr2 \\', 'params ip=10.1.1.9', 'verify', 'order first a ip', 'commit'];
const typed = (program: string, lines: readonly string[]) => withInput(program, lines.join('\n'));

test('a statement is left out with its continuation, and one that only looks is not tried', () => {
  expect(withoutEachStatement(typed('crm configure', LINES))).toEqual([
    typed('crm configure', LINES.slice(2)),
    typed('crm configure', LINES.toSpliced(3, 1)),
  ]);
});

test('the lines of a file are no statements', () => {
  expect(withoutEachStatement(typed('cat > /etc/x', LINES))).toEqual([]);
});
