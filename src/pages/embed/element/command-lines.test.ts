import { expect, test } from 'vitest';
import { commandLines } from './command-lines';

const typed = (block: string, isConsole?: boolean) =>
  commandLines(block, isConsole).map(({ machine, text }) => (machine ? `${machine}: ${text}` : text));

test('a script is typed whole, without the indentation of its HTML', () => {
  const block = '\n    # reboot later\n    cat <<EOF\n\n      node1# text\n    EOF\n  ';
  expect(typed(block)).toEqual(['# reboot later', 'cat <<EOF', '', '  node1# text', 'EOF']);
});

test('prompts choose the machine, and output is left out', () => {
  const block = '[root@node1 ~]# cat a\n# reboot\n$ 5\nroot@db-2:/etc# ls\nhosts\nhost# date\nhost#';
  expect(typed(block)).toEqual(['node1: cat a', 'db-2: ls', 'host: date']);
});

test.each([
  ['$ echo a \\\n  b\na b', ['echo a \\', '  b']],
  ['$ ls |\n  wc -l\n3', ['ls |', '  wc -l']],
  ['$ for n in 1\n> do echo $n; done\n1\n> output', ['for n in 1', 'do echo $n; done']],
  ["$ cat <<'END'\n$ 5\n\nEND\n$5\n$ ls", ["cat <<'END'", '$ 5', '', 'END', 'ls']],
  ['$ cat <<< word\nword', ['cat <<< word']],
])('a command of a transcript ends where the shell would end it: %j', (block, lines) => {
  expect(typed(block)).toEqual(lines);
});

test('# is a prompt only where it can’t be a comment', () => {
  expect(typed('# hostname\n# date')).toEqual(['hostname', 'date']);
  expect(typed('# hostname\nnode1', true)).toEqual(['hostname']);
  expect(typed('# reboot if this fails\ndate')).toEqual(['# reboot if this fails', 'date']);
});
