import { expect, test } from 'vitest';
import { laterSyntaxNote } from './later-syntax';

test.each([
  ['resource create a Dummy group g', '--group NAME'],
  ['-f cib.xml constraint config --output-format=cmd', 'pcs cluster cib'],
])('pcs %s gets its note at a terminal only', (line, alternative) => {
  expect(laterSyntaxNote(line.split(' '), true)).toContain(`(try: ${alternative})`);
  expect(laterSyntaxNote(line.split(' '), false)).toBeUndefined();
});
