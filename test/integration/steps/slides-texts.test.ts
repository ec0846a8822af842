import { describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { expanded, parseSections } from '../../../src/pages/shared/markdown/blocks';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';

const catalogue = labCatalogue();

/** For each block of commands, its lines behind their prompts. */
const blocksOf = (text: string): string[][] =>
  parseSections(text)
    .flatMap(({ blocks }) => blocks.flatMap(expanded))
    .flatMap((block) => (block.kind === 'command' ? [block.commands] : []))
    .map((commands) => commands.flatMap(({ machine, text }) => text.split('\n').map((line) => `${machine}# ${line}`)));

const linesOf = (script: string): string[] =>
  expandRanges(parseScript(script)).flatMap(({ machine, command }) =>
    command.split('\n').map((line) => `${machine}# ${line}`),
  );

const machineOf = (line: string) => line.slice(0, line.indexOf('#'));

/** A block for several machines may be typed on them in any order. */
const byMachine = (lines: readonly string[]) => lines.toSorted((a, b) => machineOf(a).localeCompare(machineOf(b)));

describe.each(catalogue.parts.filter(({ kind }) => kind === 'slides'))('$id', ({ id }) => {
  test.each(['ko', 'en'] as const)('the text (%s) has the commands that build the checkpoint', async (language) => {
    const { text, files } = await catalogue.lab(id);
    const remaining = linesOf(files['solution.sh'] as string);

    for (const block of blocksOf(text[language]))
      expect(byMachine(remaining.splice(0, block.length))).toEqual(byMachine(block));
    expect(remaining).toEqual([]);
  });
});
