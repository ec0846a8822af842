import { writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { exampleFiles } from './files';
import { play } from './play';
import { record } from './record';
import { startOf } from './starts';
import { formatExample, formatTranscript } from './transcript';

/** The root of a Debian system with the real tools (`/`: this one): where it is set, examples are written anew. */
const { QUORATE_REAL: real } = process.env;
const MINUTE = 60_000;

describe.each(exampleFiles())('$name', { timeout: MINUTE }, ({ path, text, transcript }) => {
  if (real !== undefined) {
    const examples = transcript.examples.map((example) => record(example, real));
    writeFileSync(path, formatTranscript({ ...transcript, examples }));
    it.skip('is written anew');
    return;
  }

  beforeAll(async () => {
    for (const { start } of transcript.examples) await startOf(start);
  }, 2 * MINUTE);

  it('is written as the recorder writes it', () => {
    expect(formatTranscript(transcript)).toBe(text);
  });

  for (const example of transcript.examples) {
    it(example.title, async () => {
      expect(formatExample(await play(example))).toBe(formatExample(example));
    });
  }
});
