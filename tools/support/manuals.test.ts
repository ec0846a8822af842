// Each test is skipped where the real tool's manual isn't installed. `-u` updates the lists of names.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { namesIn } from '../../src/kernel/support';
import manualOptions from '../../src/programs/kit/manual-options.json';
import { readReference } from '../../src/simulation/support/entries';
import { iscsiadmOptions, lvmNames, pcsNames, targetcliCommands, virshNames } from './manuals';

const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;
const entries = readReference(JSON.parse(readFileSync('src/simulation/support/reference.json', 'utf8')));
const declared = (kind: string, of: string) =>
  entries.filter((entry) => entry.kind === kind && entry.of === of).flatMap(({ name }) => name.split(', '));

test('no real option is taken for the abbreviation of one that is simulated', () => {
  const mistaken = Object.entries(manualOptions).flatMap(([command, list]) => {
    const simulated = entries
      .filter(({ kind, of, state }) => kind === 'option' && of === command && state !== 'not-simulated')
      .flatMap(({ name }) => name.split(', '));
    return (list.match(/--[\w-]+/g) ?? [])
      .filter((option) => !simulated.includes(option) && simulated.some((name) => name.startsWith(option)))
      .map((option) => `${command} ${option}`);
  });
  expect(mistaken).toEqual([]);
});

const [virsh, lvm, pcs, iscsiadm, targetcli] = [
  virshNames(),
  lvmNames(),
  pcsNames(),
  iscsiadmOptions(),
  targetcliCommands(),
];

test.skipIf(!virsh)("virsh's fallbacks are the commands and options of its manual", async () => {
  expect(virsh?.migrate).toContain('live');
  await expect(json(virsh)).toMatchFileSnapshot('../../src/programs/virt/hypervisor/virsh/manual-names.json');
});

test.skipIf(!lvm)("LVM's fallbacks are the commands and options of its manuals", async () => {
  expect(lvm?.lvcreate).toContain('i|stripes=');
  await expect(json(lvm)).toMatchFileSnapshot('../../src/programs/storage/lvm/manual-names.json');
});

test.skipIf(!pcs)('every verb and long option in the manual of pcs is declared', () => {
  const verbs = declared('verb', 'pcs');
  // The manual misspells --no-expire-check, and the real pcs rejects its spelling too.
  const options = [...declared('option', 'pcs'), '--no-check-expired'];
  const manual = Object.entries(pcs ?? {});
  expect(manual.length).toBeGreaterThan(150);
  // A command may take the manual's further words as its operands, and a group of commands runs its default one.
  const isDeclared = (verb: string) =>
    verbs.some((each) => `${verb} `.startsWith(`${each} `) || each.startsWith(`${verb} `));
  expect(manual.map(([verb]) => verb).filter((verb) => !isDeclared(verb))).toEqual([]);
  expect(manual.flatMap(([, names]) => namesIn(names)).filter((name) => !options.includes(`--${name}`))).toEqual([]);
});

test.skipIf(!iscsiadm)('every long option in the manual of iscsiadm is declared', () => {
  const options = declared('option', 'iscsiadm');
  expect(iscsiadm).toContain('targetname');
  expect(iscsiadm?.filter((name) => !options.includes(`--${name}`))).toEqual([]);
});

test.skipIf(!targetcli)('every command in the manual of targetcli is declared', () => {
  const verbs = declared('verb', 'targetcli');
  expect(targetcli).toEqual(expect.arrayContaining(['saveconfig', 'enable_iser']));
  expect(targetcli?.filter((name) => !verbs.includes(name))).toEqual([]);
});
