import { describe, expect, it } from 'vitest';
import { formatTranscript, parseTranscript } from './transcript';

const TEXT = `A note to the reader.

=== file: what is typed over several lines, and an output that ends in an empty line
node1# cat <<END; echo
한국어  
=== not a heading

END
한국어  
=== not a heading


=== bare: exit status, errors, and a line without an end
student@node2$ printf x; printf 'y\\n\\n' >&2; exit 3
x
\\ No newline at end of output
2> y
2>
[3]
`;

describe('transcript', () => {
  it('keeps every byte of the outputs', () => {
    const { note, examples } = parseTranscript(TEXT);
    expect(note).toBe('A note to the reader.\n');
    expect(examples.map(({ start, steps }) => [start, steps.length])).toEqual([
      ['file', 1],
      ['bare', 1],
    ]);
    expect(examples[0]?.steps[0]).toMatchObject({ stdout: '한국어  \n=== not a heading\n\n', stderr: '', status: 0 });
    expect(examples[1]?.steps[0]).toMatchObject({ user: 'student', stdout: 'x', stderr: 'y\n\n', status: 3 });
    expect(formatTranscript({ note, examples })).toBe(TEXT);
  });

  it('refuses an output that would be read as something else', () => {
    const [example] = parseTranscript('=== file: a prompt\nnode1# true\n').examples;
    const steps = example?.steps.map((step) => ({ ...step, stdout: 'node1# false\n' })) ?? [];
    expect(() => formatTranscript({ note: '', examples: [{ start: 'file', title: 'a prompt', steps }] })).toThrow(
      'would be misread: node1# false',
    );
  });
});
