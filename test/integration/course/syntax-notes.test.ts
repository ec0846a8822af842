import { describe, expect, test } from 'vitest';
import { findSyntaxNote } from '../../../src/course/errata/syntax-note';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { outputOf } from '../../../src/simulation/scripts/perform';
import { Simulation } from '../../../src/simulation/simulation';
import { withToolSet } from '../../../src/simulation/tool-set';
import type { ToolSetName } from '../../../src/world/tool-set';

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
  ['pcs property defaults', 'Usage: pcs property', 'pcs 0.11.6'],
  ['pcs constraint config --output-format=text', "Error: Specified option '--output-format' is not", 'pcs 0.11.6'],
  [`${SECOND} group g --future`, 'Error: option --future not recognized', 'pcs 0.11.7'],
  [`${SECOND} clone meta interleave=true --future`, 'Error: option --future not recognized', 'pcs 0.11.6'],
  ['pcs constraint location add l1 web node3 score=-10', "Error: invalid score 'score=-10'", 'pcs 0.12'],
  ["pcs constraint location web rule score=10 '#uname eq node3'", "Error: '#uname eq node3' is not a", 'pcs 0.12'],
  ['pcs property set no-quorum-policy=fence', "Error: 'fence' is not a valid", 'Pacemaker 2.1.9'],
  ['pcs constraint location add l1 web node3 score=-10 --force', 'Warning: Validation', 'pcs 0.12'],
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
  ['sudo pcs constraint show', 'sudo pcs constraint config'],
  ['pcs property list --defaults', 'pcs property defaults'],
  ['pcs resource disable kvm', 'pcs stonith disable kvm'],
  ['pcs resource delete kvm', 'pcs stonith delete kvm'],
  ['pcs stonith remove web', 'pcs resource remove web'],
  ['pcs stonith disable web', 'pcs resource disable web'],
  [
    'pcs resource create f stonith:fence_virsh ip=host username=root',
    'pcs stonith create f fence_virsh ip=host username=root',
  ],
  [
    'pcs resource create db Stateful promotable && pcs constraint location db-clone rule role=master defined x',
    "pcs resource create db Stateful promotable && pcs constraint location db-clone rule role=Promoted 'defined x'",
  ],
  ['pcs property list --all', 'pcs property config --all'],
  ['pcs cluster pcsd-status', 'pcs pcsd status'],
  ['pcs resource defaults resource-stickiness=100', 'pcs resource defaults update resource-stickiness=100'],
  ['pcs stonith level add 1 node1 kvm,kvm', 'pcs stonith level add 1 node1 kvm kvm'],
  [
    'pcs resource create db Stateful promotable && pcs constraint colocation add web with master db-clone INFINITY',
    'pcs resource create db Stateful promotable && pcs constraint colocation add web with Promoted db-clone score=INFINITY',
  ],
])('%s was removed, and the note offers %s', async (written, offered) => {
  const [line = '', fix = ''] = [written, offered].map((text) => text.replace('Stateful', 'ocf:pacemaker:Stateful'));
  expect(await type('course', line)).toMatchObject({ status: 0, note: null });
  const { note } = await type('current', line);
  expect(note).toMatchObject({ why: { en: expect.stringContaining('removed in pcs 0.12') }, fix: [{ command: fix }] });
  const fixed = await type('current', fix);
  expect(fixed).toMatchObject({ status: 0, output: expect.not.stringContaining('Deprecation'), note: null });
});

test.each<[ToolSetName, string, string]>([
  ['course', 'pcs status query resource web is-state stopped --quiet && echo SAFE', 'is `pcs resource status`, but'],
  ['course', 'pcs property describe no-quorum-policy', 'is `pcs property config --all`, but'],
  ['course', 'pcs property defaults no-quorum-policy', 'is `pcs property config --defaults`, but'],
  ['course', 'pcs resource delete web nosuch', 'is `pcs resource delete ID`, but'],
  ['course', 'pcs constraint config --output-format=json', 'added in pcs 0.11.6'],
  ['course', 'pcs resource delete web --yes', 'added in pcs 0.12'],
  ['course', 'pcs stonith level add 1 node1 kvm id=first', 'added in pcs 0.12'],
  ['current', 'pcs resource create n nagios:check_tcp', 'removed in pcs 0.12'],
  ['current', 'pcs resource bundle create b container rkt image=i', 'removed in pcs 0.12'],
  ['current', 'pcs stonith level clear node1', 'clear [target NODE'],
  ['current', 'pcs stonith level delete 1 node1', 'delete LEVEL [target NODE'],
  ['current', 'pcs stonith create f fence_xvm --group g', 'removed in pcs 0.12'],
  ['current', 'pcs resource group add g kvm', 'removed in pcs 0.12'],
  ['current', 'pcs resource delete web kvm', 'removed in pcs 0.12'],
  ['current', 'pcs resource disable web kvm', 'removed in pcs 0.12'],
  ['current', 'pcs resource enable web; pcs resource disable kvm', 'removed in pcs 0.12'],
  ['current', 'pcs constraint 2>&1 show', 'removed in pcs 0.12'],
])('with the %s tools, %s has no equivalent, so its note offers no line', async (tools, line, said) => {
  expect((await type(tools, line)).note).toMatchObject({ why: { en: expect.stringContaining(said) }, fix: [] });
});

test('without a page, a related command is not offered as one to try', async () => {
  const { output } = await type('course', 'pcs status query resource web is-state stopped', true);
  expect(output).toMatch(/is not simulated \(related, but not the same: pcs resource status\)$/);
});

test('a replacement keeps --wait, whose exit status nothing else has', async () => {
  const { note } = await type('current', 'pcs resource disable kvm --wait');
  expect(note?.fix[0]?.command).toBe('pcs stonith disable kvm --wait');
});

test('an unknown resource is not taken for a fence device', async () => {
  expect(await type('current', 'pcs resource disable nosuch')).toMatchObject({ status: 1, note: null });
});

test('the help names only the container types that the release has', async () => {
  const help = 'pcs resource bundle create --help';
  expect((await type('course', help)).output).toMatch(/docker,\s+podman\s+or\s+rkt,/);
  expect((await type('current', help)).output).toMatch(/bundle create <bundle id>.*docker\s+or\s+podman,/s);
});

test('the manual page has the sections that errors refer to', async () => {
  const headings = 'man pcs | grep ^CHANGES';
  expect((await type('course', headings)).output).toBe('CHANGES IN PCS-0.11');
  expect((await type('current', headings)).output).toBe('CHANGES IN PCS-0.11\nCHANGES IN PCS-0.12');
});

test.each<[ToolSetName, string, string]>([
  ['course', '&apos;', '    '],
  ['current', "'", '&#x09;'],
])('the %s tools write an apostrophe in XML as %s', async (tools, apostrophe, tab) => {
  const change = `<primitive id="web" description="a&apos;b&#9;c"/>`;
  const { output } = await type(
    tools,
    `cibadmin -Q >a.xml; cibadmin -M -X '${change}'; cibadmin -Q >b.xml; crm_diff -o a.xml -n b.xml; echo; pcs cluster cib`,
  );
  expect(output).toContain(`primitive[@id=${apostrophe}web${apostrophe}]`);
  expect(output.slice(output.indexOf('</diff>'))).toContain(`description="a${apostrophe}b${tab}c"`);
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
