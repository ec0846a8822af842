// Tests write through their caches, so only this one notices a lab that has a quick student cut the power of a fresh file.
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { expanded, parseSections } from '../../../src/pages/shared/markdown/blocks';
import type { World } from '../../../src/world/world';
import { GuideReader } from './guide-reader';

/** Commands that cut a machine's power, or get it fenced. */
const CUTS_POWER =
  /virsh (destroy|reset|suspend)|stonith fence|crm .*node fence|reboot .*(-\w*f|--force)|stonith_admin|sysrq-trigger|fence_\w+ .*(reboot|off)|kill.*(corosync|sbd|pacemaker)|DROP|link set .*down|domif-setlink|chassis power|sbd .*message|panic-on|\/dev\/watchdog/;
/** Time for a fencing that the last command has caused. */
const AFTERMATH_MS = 35_000;

const catalogue = labCatalogue();
const labs = await Promise.all(catalogue.labs.map(({ id }) => catalogue.lab(id)));

const commandsOf = ({ text }: Lab) =>
  parseSections(text.en)
    .flatMap(({ blocks }) => blocks.flatMap(expanded))
    .flatMap((block) => (block.kind === 'command' ? block.commands : []));

async function readerOf(lab: Lab): Promise<GuideReader> {
  const reader = new GuideReader(await labWorld(lab, 1, (id) => catalogue.lab(id)));
  reader.sandbox.processes.cachesWrites = true;
  return reader;
}

const lossesOf = ({ history }: World) =>
  history.flatMap(({ kind, machine, facts }) => (kind === 'files.lost' ? `${machine}:${facts.path}` : []));

const variants = labs.map((lab) => lab.variant(1));
const guides = variants.filter((lab) => commandsOf(lab).some(({ text }) => CUTS_POWER.test(text)));
const solutions = variants
  .flatMap((lab) => lab.solutions.map(({ file, steps }) => ({ id: lab.id, lab, file, steps })))
  .filter(({ steps }) => steps.some(({ machine, command }) => machine === 'fault' || CUTS_POWER.test(command)));

test.each(guides)('$id takes no file from a quick reader', async (lab) => {
  const reader = await readerOf(lab);
  for (const command of commandsOf(lab)) if (await reader.awaitPrompt(command.machine)) await reader.type(command);
  await reader.sandbox.wait(AFTERMATH_MS);

  expect(lossesOf(reader.sandbox.world)).toEqual([]);
});

test.each(solutions)('$id takes no file from whoever pastes $file', async ({ lab, steps }) => {
  const { sandbox } = await readerOf(lab);
  for (const step of steps) await sandbox.step(step);
  await sandbox.wait(AFTERMATH_MS);

  expect(lossesOf(sandbox.world)).toEqual([]);
});

test('a reader who cuts the power of a fresh file is noticed', async () => {
  const reader = await readerOf(await catalogue.lab('first-cluster'));
  await reader.type({ machine: 'node1', text: 'echo new > /etc/last' });
  await reader.type({ machine: 'host', text: 'virsh destroy node1' });

  expect(lossesOf(reader.sandbox.world)).toEqual(['node1:/etc/last']);
});
