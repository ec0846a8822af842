import { describe, expect, it } from 'vitest';
import { readLab } from '../format/read-lab';
import { checkLab } from './check';
import type { Demand } from './demands';
import type { Proof } from './finding';
import { prove } from './prover';

const text = '{ko: 가, en: a}';
const yaml = `
id: tiny
title: ${text}
world: bare
machines: [node1]
goals:
  - id: name
    level: required
    text: ${text}
    checks:
      - {holds: "machines.node1.hostname == 'node1.example.com'", otherwise: ${text}}
  - id: file
    level: required
    text: ${text}
    checks:
      - {probe: {machine: node1, run: "cat /root/answer", shows: '^42$'}, otherwise: ${text}}
  - id: moment
    level: required
    text: ${text}
    latched: true
    checks:
      - {probe: {machine: node1, run: test -e /root/once}, otherwise: ${text}}
hints: []
exam:
  - id: reboot
    title: ${text}
    do: [{reboot: node1}, {wait: 5}]
    expect: [{text: ${text}, within: 60, holds: "machines.node1.running && machines.node1.hostname == 'node1.example.com'"}]
symptoms:
  - {at: end, machine: node1, run: hostname, shows: '^node1\\.example\\.com$'}
`;
const solution = `node1# hostnamectl set-hostname node1.example.com
node1# echo 42 > /root/once
node1# mv /root/once /root/answer
`;

async function proof(changed: Record<string, string> = {}, only?: Demand[]): Promise<Proof> {
  const lab = readLab('tiny', { 'lab.yaml': yaml, 'ko.md': '가', 'en.md': 'a', 'solution.sh': solution, ...changed });
  return prove(lab, { find: async () => lab, only });
}

const failures = (found: Proof) => found.findings.filter((finding) => !finding.holds).map((finding) => finding.demand);

it('a solution may reboot its machine, and goes on when that is back', async () => {
  const script = `node1# reboot\nnode1# systemctl is-active sshd && echo 42 > /root/once\n${solution.replace(/.*echo.*\n/, '')}`;
  expect(failures(await proof({ 'solution.sh': script }, ['solution']))).toEqual([]);
});

it('a hint whose command is reboot helps', async () => {
  const lab = `id: tiny\ntitle: T\nworld: bare\nmachines: [node1]
goals: [{id: g, text: G, checks: [{holds: machines.node1.running && double(machines.node1.bootedAt) > double(machines.node2.bootedAt) + 5.0, otherwise: O}]}]
hints: [{goal: g, nudge: N, diagnosis: D, command: {machine: node1, type: reboot}}]`;
  const { findings } = await proof({ 'lab.yaml': lab, 'solution.sh': 'node1# reboot\n' }, ['hints']);
  expect(findings[0]).toMatchObject({ kind: 'hints', holds: true, detail: '1 typed' });
});

it('a check that reads a missing field is reported with its reason, and with the field', async () => {
  const lab = `id: tiny\ntitle: T\nworld: bare\nmachines: [node1]
goals: [{id: g, text: G, checks: [{holds: "machines.node1.drbd.options.r0.fencing != ''", otherwise: No policy.}]}]`;
  const { findings } = await proof({ 'lab.yaml': lab }, ['solution']);

  expect(findings[0]?.problems?.map(({ message }) => message.en)).toEqual([
    expect.stringContaining('field not found: r0'),
    expect.stringContaining("doesn't meet goal g: No policy."),
  ]);
});

it('a guard that is not met at the start is reported with its reason', async () => {
  const guard = '  - {id: kept, guard: true, text: {ko: 가, en: a}, checks: [{running: web}]}\nhints:';
  const { findings } = await proof({ 'lab.yaml': yaml.replace('hints:', guard) }, ['nothing']);
  expect(findings[0]?.detail).toBe("the guard kept isn't met at the start: There is no such resource: web");
});

it('an exam that is offered before it can be passed is a failure', async () => {
  const lab = yaml.replace('machines.node1.running &&', "file('node1', '/root/late') != '' &&");
  const proveWith = (more: string) =>
    proof(
      {
        'lab.yaml': lab.replace('latched: true', `latched: true${more}`),
        'solution.sh': `${solution}node1# echo x > /root/late\n`,
      },
      ['offer'],
    );
  const early = { kind: 'offer', holds: false, problems: [{ file: 'solution.sh', line: 4 }] };
  expect((await proveWith('')).findings.at(-1)).toMatchObject(early);
  expect((await proveWith('\n    latent: true')).holds).toBe(true);
});

it('a solution whose command hangs is a failure', async () => {
  const { findings } = await proof({ 'solution.sh': `${solution}node1# tail -f /etc/hosts\n` }, ['solution']);
  const hang = { demand: 'every command of solution.sh ends', problems: [{ file: 'solution.sh', line: 4 }] };
  expect(findings.filter(({ kind, holds }) => kind === 'solution' && !holds)).toMatchObject([hang]);
});

it.each(['format: 1', ''])('a goal that the hints leave out is a failure in a lab with "%s"', async (format) => {
  const hint = `[{goal: name, nudge: ${text}, diagnosis: ${text}, command: {machine: node1, type: 'true'}}]`;
  const source = format + yaml.replace('hints: []', `hints: ${hint}`);
  const files = { 'lab.yaml': source, 'ko.md': '가', 'en.md': 'a', 'solution.sh': solution };

  const found = await checkLab(files, { find: () => Promise.reject() });
  expect(found).toMatchObject({ holds: false, findings: [{ kind: 'review' }, { kind: 'review' }], warnings: [] });
});

describe('prover', () => {
  it('proves a lab whose solution passes, whose every step counts, and whose exam is survived', async () => {
    const found = await proof({ 'wrong/other.sh': 'node1# hostnamectl set-hostname node2\n' });
    expect(failures(found)).toEqual([]);
    expect(found.holds).toBe(true);
    expect(found.findings.map((finding) => finding.demand)).toContain('leaving out solution.sh:2 is noticed');
  });

  it('proves only the demands that are asked for', async () => {
    const files = { 'lab.yaml': yaml, 'ko.md': '가', 'en.md': 'a', 'solution.sh': solution, 'wrong/same.sh': solution };
    const lab = readLab('tiny', files);
    const verdicts = async (...only: Demand[]) =>
      (await prove(lab, { find: async () => lab, only })).findings.map(({ kind, holds }) => [kind, holds]);
    expect(await verdicts('near-miss')).toEqual([['near-miss', false]]);
    expect(await verdicts('exam')).toEqual([
      ['solution', true],
      ['solution', true],
      ['exam', true],
      ['exam', true],
    ]);
  });

  it('fails when a line of the solution is missing', async () => {
    for (const line of [0, 1, 2]) {
      const lines = solution.trimEnd().split('\n').toSpliced(line, 1);
      expect(failures(await proof({ 'solution.sh': `${lines.join('\n')}\n` }))).toContain(
        'solution.sh meets every goal',
      );
    }
  });

  it('fails when a step has no effect that anybody notices', async () => {
    expect(failures(await proof({ 'solution.sh': `${solution}node1# touch /root/other\n` }))).toEqual([
      'leaving out solution.sh:4 is noticed',
    ]);
  });

  it('accepts steps that only look or wait', async () => {
    const found = await proof({ 'solution.sh': `node1# ls /etc\n${solution}node1# sleep 20; cat /root/answer\n` });
    expect(failures(found)).toEqual([]);
    expect(found.findings.filter(({ demand }) => demand.includes('only looks'))).toHaveLength(2);
  });

  it.each([
    ['vgcreate data /dev/loop0', true],
    ['vgcreate data /dev/loop1; vgextend data /dev/loop0', true],
    ['vgcreate data /dev/loop1', false],
  ])('pvcreate before `%s` is accepted: %s', async (later, isAccepted) => {
    const disks = 'dnf install -y lvm2; for disk in a b; do truncate -s 64M $disk; losetup -f $disk; done';
    const script = `node1# ${disks}\nnode1# pvcreate /dev/loop0\nnode1# ${later}\n${solution}`;
    const { findings } = await proof({ 'solution.sh': script }, ['omission']);
    expect(findings.find(({ demand }) => demand.includes('solution.sh:2'))?.holds).toBe(isAccepted);
  });

  it('names the command of a solution that failed, where goals are missed', async () => {
    const found = await proof({ 'solution.sh': solution.replace('set-hostname', 'set-hostnam') });
    expect(found.findings.find((finding) => !finding.holds)?.problems[0]).toMatchObject({
      file: 'solution.sh',
      line: 1,
      message: { en: 'hostnamectl set-hostnam node1.example.com: exit status 1: Unknown command verb set-hostnam.' },
    });
  });

  it('fails when a goal would be settling for ever', async () => {
    const settling = (source: string) => yaml.replace('level: required', `level: required\n    settling: ${source}`);
    expect(failures(await proof({ 'lab.yaml': settling('machines.node1.running') }))).toEqual([
      'goals settle when nothing is done',
    ]);
    expect(failures(await proof({ 'lab.yaml': settling('machines.node1.booting') }))).toEqual([]);
  });

  it('fails when a goal is met from the start', async () => {
    const easy = yaml.replace("machines.node1.hostname == 'node1.example.com'\"", 'machines.node1.running"');
    expect(failures(await proof({ 'lab.yaml': easy }))).toContain('doing nothing meets no goal');
  });

  it('fails when a near miss passes, the exam is failed, or a symptom is not seen', async () => {
    expect(failures(await proof({ 'wrong/same.sh': solution }))).toEqual(["wrong/same.sh doesn't pass"]);
    const hard = yaml.replace('within: 60, holds: "machines.node1.running', 'within: 60, holds: "false');
    expect(failures(await proof({ 'lab.yaml': hard }))).toEqual(["the exam's reboot is survived"]);
    const silent = yaml.replace('run: hostname, shows', 'run: "true", shows');
    expect(failures(await proof({ 'lab.yaml': silent }))).toEqual([expect.stringContaining('node1# true shows')]);
  });

  it('follows the hints from wherever a student may be, and names the one that leads nowhere', async () => {
    const hint = (goal: string, type: string) =>
      `\n  - {goal: ${goal}, nudge: ${text}, diagnosis: ${text}, command: {machine: node1, type: '${type}'}}`;
    const [name, file] = [
      hint('name', 'hostnamectl set-hostname node1.example.com'),
      hint('file', 'echo 42 > /root/answer'),
    ];
    const withHints = (hints: string) => ({ 'lab.yaml': yaml.replace('hints: []', `hints:${hints}`) });
    const leading = await proof(withHints(name + file + hint('moment', 'touch /root/once')));
    expect(failures(leading)).toEqual([]);
    expect(leading.findings.map((finding) => finding.demand)).toContain('hints lead from the start to every goal');
    const astray = await proof(withHints(name + file + hint('moment', 'ls /root')));
    expect(astray.findings.find((finding) => !finding.holds)?.detail).toBe(
      "node1# ls /root doesn't help with moment: a",
    );
    const titles = astray.findings.flatMap(({ holds, title }) => (holds ? [] : title.en));
    expect(titles).toContain("the hints don't lead to every goal (the start)");
    expect(new Set(titles).size).toBe(titles.length);
  });
});
