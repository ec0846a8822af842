/** What a copied terminal shows besides the cluster's status, configuration and logs. */

import { statesFailure } from '../logs/importance';
import { readStamp } from '../logs/stamp';
import { type DrbdState, readDrbd } from './drbd';
import type { Line } from './lines';
import { type Prompt, promptIn } from './prompts';

interface Block {
  readonly prompt?: Prompt;
  readonly lines: Line[];
}

/** Commands whose output may be a log, even without stamps. */
const SHOWS_LOG = /journalctl|dmesg|systemctl|log|messages/;

/** Commands that show the DRBD of the prompt's own host, unlike `ssh` or a loop. */
const SHOWS_OWN_DRBD = /^(?:watch (?:-\S+ |\d+ )*)?(?:cat|drbdadm|drbdsetup) [^;&]*$/;

function blocksOf(lines: readonly Line[]): Block[] {
  const blocks: Block[] = [{ lines: [] }];

  for (const line of lines) {
    const prompt = promptIn(line.text);
    if (prompt) blocks.push({ prompt, lines: [] });
    else if (line.text !== '') blocks.at(-1)?.lines.push(line);
  }

  return blocks;
}

/** The first word of each typed command. */
export const programsIn = (lines: readonly Line[]): string[] =>
  lines.flatMap(({ text }) => promptIn(text)?.command.split(' ')[0] ?? []);

/** One line of each output of corosync-quorumtool. */
export const quorumLinesIn = (lines: readonly Line[]): Line[] =>
  lines.filter(({ text }) => /^Quorate:\s+(?:Yes|No)$/.test(text));

export function drbdStatesIn(lines: readonly Line[]): { states: DrbdState[]; used: Line[] } {
  const read = blocksOf(lines).map(({ prompt, lines: output }) =>
    readDrbd(output, SHOWS_OWN_DRBD.test(prompt?.command ?? '') ? prompt?.host : undefined),
  );
  return { states: read.flatMap(({ states }) => states), used: read.flatMap(({ used }) => used) };
}

/** The output of other commands between logs. A log's reader would take it for the rest of the line above. */
export function unrelatedOutput(lines: readonly Line[]): Line[] {
  const mayBeLogged = ({ text }: Line) => Boolean(readStamp(text.slice(0, 300))) || statesFailure(text);

  return blocksOf(lines).flatMap(({ prompt, lines: output }) =>
    prompt?.command && !SHOWS_LOG.test(prompt.command) && !output.some(mayBeLogged) ? output : [],
  );
}
