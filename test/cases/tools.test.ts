import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lineDifferences } from '../../src/conformance/differences';
import { listFolder } from '../../tools/folders';
import { expectKnownDifferences } from '../conformance/known-differences';
import { type Output, play } from './quorate';

const FOLDER = 'test/cases/tools';
const NOT_INPUTS = ['commands', 'expected.txt', 'note.txt', 'prepare'];

/** What depends on the moment or the machine of a run. */
const MASKS: readonly [pattern: RegExp, replacement: string][] = [
  // Quorate's own note follows the real error, and has its own tests.
  [/^quorate: The syntax .* removed\b.*\n/gm, ''],
  // An agent's own validation depends on the programs that the machine has.
  [/Warning: Validation result from agent:\n( {2}.*\n)*/g, ''],
  [/\[stderr\]\n(?=\[exit)/, ''],
  // Only the first line of a usage screen counts.
  [
    /^(Usage: pcs.*\n)(\n|( |Options:|Commands:|Control and|Set up and run|Configure pace|Examples:|Notes:).*\n)*/gm,
    '$1',
  ],
  [/\n+(?=\[(stderr|exit))/g, '\n'],
  [/^\s+/, ''],
  [/(Last updated: +)\w{3} \w{3} +\d+ \d\d:\d\d:\d\d \d{4}/g, '$1TIME'],
  [/(<last_update time="|cib-last-written="|last-granted=["'])[^"']*/g, '$1TIME'],
  [/\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ/g, 'TIMEZ'],
  [/(last-failure-[^=]*=)1\d{9}/g, '$1TIME'],
  [/^[A-Z][a-z]{2} \d\d \d\d:\d\d:\d\d\.\d{3} /gm, ''],
  [/\/root\/w\/[^/ "']+\//g, 'DIR/'],
  [/\/tmp\/(tmp|pcmk|crm|cib)[^ "']*/g, '/tmp/X'],
  [/\/var\/log\/cluster\/corosync\.log/, '/var/log/corosync/corosync.log'],
];

const masked = (text: string) => MASKS.reduce((result, mask) => result.replace(...mask), text);
const ended = (text: string) => (text === '' || text.endsWith('\n') ? text : `${text}\n`);

/** An output in the form of expected.txt. */
const printed = ({ stdout, stderr, rc }: Output) =>
  `${ended(stdout)}${stderr && `[stderr]\n${ended(stderr)}`}[exit ${rc}]`;

function readCase(folder: string) {
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const commandsOf = (file: string) =>
    read(file)
      .split('\n')
      .filter((line) => line.trim() !== '' && !line.startsWith('# '));
  return {
    inputs: listFolder(folder).flatMap((file) => (NOT_INPUTS.includes(file) ? [] : { file, text: read(file) })),
    preparation: existsSync(join(folder, 'prepare')) ? commandsOf('prepare') : [],
    commands: commandsOf('commands'),
    expected: read('expected.txt')
      .trimEnd()
      .split(/(?<=^\[exit -?\d+\]$)\n/m)
      .map((block) => block.replace(/^\$ .*\n/, '')),
  };
}

const cases = ['course', 'current'].flatMap((tools) => listFolder(join(FOLDER, tools)).map((name) => [tools, name]));

test.each(cases)('%s/%s prints what the real tools printed', async (tools, name) => {
  const { inputs, preparation, commands, expected } = readCase(join(FOLDER, tools, name));
  expect(expected).toHaveLength(commands.length);

  const directory = `/root/w/${name}`;
  const steps = [
    { cmd: `mkdir -p ${directory}` },
    ...inputs.map(({ file, text }) => ({ cmd: `cat > ${directory}/${file}`, stdin: text })),
    ...preparation.map((cmd) => ({ cmd })),
    ...commands.map((command) => ({ cmd: `cd ${directory}; ${command}` })),
  ].map((step) => ({ node: 'node1', ...step }));
  const outputs = await play('ready', steps, '--tools', tools);

  const failures = outputs.slice(-commands.length).flatMap((output, at) => {
    const real = masked(expected[at] ?? '');
    const ours = masked(printed(output));
    return real === ours
      ? []
      : { id: `${tools}/${name}:${at + 1}`, detail: `${commands[at]}\n${lineDifferences(real, ours)}` };
  });
  expectKnownDifferences(FOLDER, `${tools}/${name}`, failures);
});
