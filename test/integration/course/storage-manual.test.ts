import { expect, test } from 'vitest';
import { writtenPages } from '../../../src/programs/system/man/manual';
import reference from '../../../src/simulation/support/reference.json';

const PACKAGES = [
  'targetcli',
  'target-restore',
  'iscsi-initiator-utils',
  'device-mapper-multipath',
  'lvm2',
  'lvm2-lockd',
  'gfs2-utils',
  'dlm',
  'libvirt-client',
];
const FILES = ['lvm.conf', 'multipath.conf', 'dlm.conf'];
const SELF_EXPLANATORY = ['-h', '--help', '-V', '--version'];

const support = new Map<string, string>(Object.entries(reference));
const simulated = (kind: string, owner: string) => support.get(`${kind}|${owner}|works`)?.split(/[;,] /) ?? [];

/** The options that LVM's commands share are explained once, in lvm(8). */
function wordsOn(name: string): string[] {
  const page = writtenPages().find((each) => each.name === name);
  if (!page) throw new Error(`${name} has no page`);

  const text = [...page.synopsis, ...page.lists.flatMap(({ entries }) => entries.flat())].join(' ');
  return [...text.split(/[^\w-]+/), ...(page.also.startsWith('lvm(8)') ? wordsOn('lvm') : [])];
}

test.each(PACKAGES)('the manual has the simulated commands, verbs and options of %s', (name) => {
  const commands = simulated('command', name);
  expect(commands).not.toEqual([]);

  const missing = commands.flatMap((command) => {
    // The reference credits dlm_tool with its daemon's options, because it imports that file.
    const options = command === 'dlm_tool' ? [] : simulated('option', command);
    const known = new Set([...wordsOn(command), ...SELF_EXPLANATORY]);
    return [...simulated('verb', command), ...options]
      .filter((word) => !known.has(word))
      .map((word) => `${command} ${word}`);
  });
  expect(missing).toEqual([]);
});

test.each(FILES)('the manual has the simulated settings of %s', (file) => {
  const settings = simulated('setting', file).map((path) => path.replace(/.*\//, ''));
  expect(settings).not.toEqual([]);
  expect(wordsOn(file)).toEqual(expect.arrayContaining(settings));
});
