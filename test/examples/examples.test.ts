import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { exampleFiles } from './files';
import { play } from './play';
import { isRecordable, record } from './record';
import { parseStart, startOf } from './starts';
import { formatExample, formatTranscript } from './transcript';

/**
 * The roots of a Debian 12 and a Debian 13 system with the real tools (`/` for this one). If one is set, its files are
 * recorded again.
 */
const { QUORATE_REAL, QUORATE_REAL_CURRENT } = process.env;
const ROOTS = { recorded: QUORATE_REAL, recordedCurrent: QUORATE_REAL_CURRENT, snapshot: undefined };
const MINUTE = 60_000;

/** `npm run check:changed` names the transcripts to play, separated by commas. */
const chosen = process.env.QUORATE_TRANSCRIPTS?.match(/[^,]+/g)?.map((path) => resolve(path));
const files = exampleFiles().filter(({ path }) => chosen?.includes(path) ?? true);

describe.each(files)('$name', { timeout: MINUTE }, ({ path, text, transcript }) => {
  if ((QUORATE_REAL ?? QUORATE_REAL_CURRENT) !== undefined) {
    const root = ROOTS[transcript.source];
    it.runIf(root !== undefined)(
      'is recorded again',
      async () => {
        const examples = [];
        for (const example of transcript.examples) examples.push(await record(example, root as string));
        writeFileSync(path, formatTranscript({ ...transcript, examples }));
      },
      30 * MINUTE,
    );
    return;
  }

  beforeAll(async () => {
    for (const { start } of transcript.examples) await startOf(start);
  }, 2 * MINUTE);

  it('is written as the recorder writes it', () => {
    expect(formatTranscript(transcript)).toBe(text);
  });

  if (transcript.source !== 'snapshot') {
    it('can be recorded again, as its first line claims', () => {
      const tools = transcript.source === 'recorded' ? 'course' : 'current';
      const others = transcript.examples.filter(
        (each) => !isRecordable(each) || parseStart(each.start).tools !== tools,
      );
      expect(others).toEqual([]);
    });
  }

  for (const example of transcript.examples) {
    it(example.title, async () => {
      expect(formatExample(await play(example))).toBe(formatExample(example));
    });
  }
});
