import { writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { exampleFiles } from './files';
import { play } from './play';
import { isRecordable, record } from './record';
import { startOf } from './starts';
import { formatExample, formatTranscript } from './transcript';

/** The root of a Debian system with the real tools (`/` for this one). If it is set, the recorded files are recorded again. */
const { QUORATE_REAL: real } = process.env;
const MINUTE = 60_000;

describe.each(exampleFiles())('$name', { timeout: MINUTE }, ({ path, text, transcript }) => {
  if (real !== undefined) {
    it.runIf(transcript.source === 'recorded')(
      'is recorded again',
      () => {
        const examples = transcript.examples.map((example) => record(example, real));
        writeFileSync(path, formatTranscript({ ...transcript, examples }));
      },
      10 * MINUTE,
    );
    return;
  }

  beforeAll(async () => {
    for (const { start } of transcript.examples) await startOf(start);
  }, 2 * MINUTE);

  it('is written as the recorder writes it', () => {
    expect(formatTranscript(transcript)).toBe(text);
  });

  if (transcript.source === 'recorded') {
    it('can be recorded again, as its first line claims', () => {
      expect(transcript.examples.filter((example) => !isRecordable(example))).toEqual([]);
    });
  }

  for (const example of transcript.examples) {
    it(example.title, async () => {
      expect(formatExample(await play(example))).toBe(formatExample(example));
    });
  }
});
