import { expect, test } from 'vitest';
import { chainedCommands, commandText, lineWithout } from './chain';

test.each([
  ['a 1; b && c | d > e', ['a 1', 'b', 'c | d > e']],
  ['a; \\\n  b', ['a', 'b']],
  ["sed 's/a/b/; s/c/d/' $(a; b)", ["sed 's/a/b/; s/c/d/' $(a; b)"]],
  ['for n in 1 2; do a $n; b; done > log', ['a $n', 'b']],
  ['until a; do b; done; if c; then d; else (e; f); fi', ['b', 'd', 'e', 'f']],
  ["for n in 1 2; do ssh node$n 'a; b && c'; done", ['a', 'b', 'c']],
  ["ssh node1 'a'; b", ["ssh node1 'a'", 'b']],
  ['ssh node1 "echo \\"a; b\\"; c"', ['echo \\"a; b\\"', 'c']],
  [`ssh node1 "su -c 'a; b' postgres"`, ['a', 'b']],
  ["psql -c 'select 1; select 2'", ["psql -c 'select 1; select 2'"]],
  ['cat <<END > file; a\nb; c\nEND', ['cat > file', 'a']],
])('the commands of %j', (line, commands) => {
  expect(chainedCommands(line).map((command) => commandText(line, command))).toEqual(commands);
});

test.each([
  ['a && b', ['true && b', 'a && true']],
  ["ssh node1 'a > f; b'", ["ssh node1 'true; b'", "ssh node1 'a > f; true'"]],
  ["cat > f <<'END'; a\ntext\nEND", ["true <<'END'; a\ntext\nEND", "cat > f <<'END'; true\ntext\nEND"]],
])('%j without each command', (line, lines) => {
  expect(chainedCommands(line).map((command) => lineWithout(line, [command]))).toEqual(lines);
});
