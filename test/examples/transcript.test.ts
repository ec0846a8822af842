import { describe, expect, it } from 'vitest';
import { formatTranscript, parseTranscript } from './transcript';

const TEXT = `Source: snapshot of the simulator
A note to the reader.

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
    const { source, note, examples } = parseTranscript(TEXT);
    expect(note).toBe('A note to the reader.\n');
    expect(examples.map(({ start, steps }) => [start, steps.length])).toEqual([
      ['file', 1],
      ['bare', 1],
    ]);
    expect(examples[0]?.steps[0]).toMatchObject({ stdout: '한국어  \n=== not a heading\n\n', stderr: '', status: 0 });
    expect(examples[1]?.steps[0]).toMatchObject({ user: 'student', stdout: 'x', stderr: 'y\n\n', status: 3 });
    expect(formatTranscript({ source, note, examples })).toBe(TEXT);
  });

  it('refuses a file that does not say where its outputs come from', () => {
    expect(() => parseTranscript(TEXT.replace(/^.*\n/, ''))).toThrow('line 1 must be');
  });

  it('refuses an output that would be read as something else', () => {
    const [example] = parseTranscript(TEXT).examples;
    const steps = example?.steps.map((step) => ({ ...step, stdout: 'node1# false\n' })) ?? [];
    expect(() =>
      formatTranscript({ source: 'snapshot', note: '', examples: [{ start: 'file', title: 'a prompt', steps }] }),
    ).toThrow('would be misread: node1# false');
  });
});
