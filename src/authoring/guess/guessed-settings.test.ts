import { expect, test } from 'vitest';
import { checksum, isGuessed } from '../explicit/checksum';
import { corrected } from '../explicit/correct';
import type { Correction } from '../explicit/model';
import { withStatedNodes } from '../explicit/nodes';
import { readExplicit } from '../explicit/read';
import { guessExercise } from './guess';
import { readDocument } from './reading';

const TEXT = '# Lab\n\n```sh oak\npcs cluster setup c oak elm\n```\n\n```sh oak\nuptime\n```\n';
const INVENTED = 'oak# vgcreate vg /dev/sdb\n';
const EDIT: Correction = { kind: 'text', step: 1, text: 'hostname' };

const guessed = async (text: string) => (await guessExercise(await readDocument({ file: 'lab.md', text }))).markdown;
const settingsOf = (text: string) => readExplicit(text).settings;
const after = (text: string, correction: Correction) => guessed(corrected(text, correction));

/** A draft whose guessed set-up no command asks for. `basis` names the checksum of its steps. */
async function draftWith(basis: 'steps' | 'commands'): Promise<string> {
  const text = await guessed(TEXT);
  const { commands = '', ...sums } = settingsOf(text).guessed ?? {};
  const settings = { before: INVENTED, guessed: { [basis]: commands, ...sums, before: checksum(INVENTED) } };
  return corrected(text, { kind: 'settings', settings });
}

test('a guessed set-up follows the steps', async () => {
  const draft = await draftWith('commands');

  expect(settingsOf(await guessed(draft)).before).toBe(INVENTED);
  expect(settingsOf(await after(draft, EDIT)).before).not.toContain('vgcreate');
});

test("a 1.4 draft keeps its set-up when a step changes, and it doesn't become the author's", async () => {
  const settings = settingsOf(await after(await draftWith('steps'), EDIT));

  expect(settings.before).toBe(INVENTED);
  expect(isGuessed(settings, 'before')).toBe(true);
});

test('a 1.4 draft gains a machine for a further node, also after a step has changed', async () => {
  const edited = await after(await draftWith('steps'), EDIT);
  const settings = withStatedNodes(settingsOf(edited), ['oak', 'elm', 'ash']);
  const { site } = settingsOf(await after(edited, { kind: 'settings', settings }));

  expect(JSON.stringify(site)).toContain('"ash"');
});
