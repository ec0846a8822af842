import { describe, expect, test } from 'vitest';
import { findSyntaxNote } from '../../src/course/errata/syntax-note';
import { startWorld } from '../../src/lab/worlds/worlds';
import { outputOf } from '../../src/simulation/scripts/perform';
import { Simulation } from '../../src/simulation/simulation';
import { withToolSet } from '../../src/simulation/tool-set';
import type { ToolSetName } from '../../src/world/tool-set';

const course = await startWorld('after-web', 1);
const WORLDS = { course, current: await withToolSet(course, 'current') };

async function type(tools: ToolSetName, line: string, isHeadless = false) {
  const simulation = Simulation.ofFork(WORLDS[tools]);
  simulation.processes.isHeadless = isHeadless;
  const result = await simulation.command('node1', line);
  const failure = { line, machine: 'node1', status: result.status, output: outputOf(result) };
  return { ...failure, note: await findSyntaxNote(failure, tools) };
}

const SECOND = 'pcs resource create b ocf:pacemaker:Dummy';

/** The line, the first line of pcs 0.11.5's error, and the release that added the syntax. */
const LATER = [
  ['pcs status wait 60', 'Usage: pcs status', 'pcs 0.11.8'],
  ['pcs status query resource web is-state started', 'Usage: pcs status', 'pcs 0.11.8'],
  ['pcs property describe no-quorum-policy', 'Usage: pcs property', 'pcs 0.11.6'],
  ['pcs property defaults', 'Usage: pcs property', 'pcs 0.11.6'],
  ['pcs constraint config --output-format=cmd', "Error: Specified option '--output-format' is not", 'pcs 0.11.6'],
  [`${SECOND} group g --future`, 'Error: option --future not recognized', 'pcs 0.11.7'],
  [`${SECOND} clone meta interleave=true --future`, 'Error: option --future not recognized', 'pcs 0.11.6'],
  [`${SECOND} && pcs resource delete b web`, 'Usage: pcs resource', 'pcs 0.11.9'],
  ['pcs constraint location add l1 web node3 score=-10', "Error: invalid score 'score=-10'", 'pcs 0.12'],
  ["pcs constraint location web rule score=10 '#uname eq node3'", "Error: '#uname eq node3' is not a", 'pcs 0.12'],
  ['pcs property set no-quorum-policy=fence', "Error: 'fence' is not a valid", 'Pacemaker 2.1.9'],
  ['pcs stonith confirm node2 --yes', 'Error: option --yes not recognized', 'pcs 0.12'],
];

describe.each(LATER)('%s', (line, error, release) => {
  test('gets the real error, and a note whose command works without a warning', async () => {
    const { output, note } = await type('course', line);
    expect(output.slice(0, error.length)).toBe(error);
    expect(output).not.toContain('simulated');
    expect(note?.why).toEqual({ ko: expect.stringContaining(release), en: expect.stringContaining(release) });
    const fixed = await type('course', note?.fix[0]?.command ?? 'false');
    expect(fixed).toMatchObject({ status: 0, output: expect.not.stringContaining('Deprecation'), note: null });
  });

  test('is explained in the error itself where there is no page', async () => {
    const { status, output } = await type('course', line, true);
    expect(status).toBe(1);
    expect(output).toMatch(new RegExp(`^Error: .*needs ${release} or later, is not simulated \\(try: .*\\)$`));
  });

  test('works with the current tools', async () => {
    expect(await type('current', line, true)).toMatchObject({ status: 0, note: null });
  });
});

test.each([
  ['pcs constraint location show', 'pcs constraint location config'],
  ['pcs property list --all', 'pcs property config --all'],
  ['pcs cluster pcsd-status', 'pcs pcsd status'],
  ['pcs resource defaults resource-stickiness=100', 'pcs resource defaults update resource-stickiness=100'],
  ['pcs stonith level add 1 node1 kvm,kvm', 'pcs stonith level add 1 node1 kvm kvm'],
  [
    'pcs resource create db Stateful promotable && pcs constraint colocation add web with master db-clone',
    'pcs resource create db Stateful promotable && pcs constraint colocation add web with Promoted db-clone',
  ],
])('%s was removed, and the note offers %s', async (written, offered) => {
  const [line = '', fix = ''] = [written, offered].map((text) => text.replace('Stateful', 'ocf:pacemaker:Stateful'));
  expect(await type('course', line)).toMatchObject({ status: 0, note: null });
  const { note } = await type('current', line);
  expect(note).toMatchObject({ why: { en: expect.stringContaining('removed in pcs 0.12') }, fix: [{ command: fix }] });
  expect(await type('current', fix)).toMatchObject({ status: 0, note: null });
});

test('syntax that is newer than both tool sets has a note without a command', async () => {
  expect((await type('current', 'pcs cluster rename other')).note).toMatchObject({
    why: { en: expect.stringContaining('after pcs 0.12.0') },
    fix: [],
  });
});

test.each([
  'pcs status wiat',
  `${SECOND} --grop g`,
  'pcs status wait --help',
  'pcs resource create group ocf:pacemaker:Dummy nosuch="a group b"',
])('%s is not taken for another version’s syntax', async (line) => {
  expect(await type('course', line, true)).toMatchObject({
    output: expect.not.stringContaining('simulated'),
    note: null,
  });
});
