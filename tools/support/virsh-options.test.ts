import { expect, test } from 'vitest';
import { ignoredIn, optionsOf, refusedIn } from '../../src/programs/virt/hypervisor/virsh/arguments';
import { commands } from '../../src/programs/virt/hypervisor/virsh/commands';
import { HARMLESS_OPTIONS } from '../../src/programs/virt/hypervisor/virsh/unsimulated';
import { mentionsIn } from '../tidy/unread-options';
import { sources } from './sources';

/** The filters of `virsh list`, whose names are computed. */
const COMPUTED = /^with(out)?-/;

// virsh declares its options in synopses, which the linter doesn't read.
test('every option of virsh is read, harmless, warned of or refused', () => {
  const mentioned = new Set(
    [...sources].flatMap(([file, source]) => (file.includes('/virsh/') ? [...mentionsIn(source)] : [])),
  );
  const unread = Object.entries(commands).flatMap(([command, { operands }]) =>
    optionsOf(operands)
      .filter(({ name, kind }) => kind !== 'repeated' && !mentioned.has(name) && !COMPUTED.test(name))
      .filter(({ name }) => ![...HARMLESS_OPTIONS, ...ignoredIn(operands), ...refusedIn(operands)].includes(name))
      .map(({ name }) => `${command} --${name}`),
  );
  expect(unread).toEqual([]);
});
