import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { labWorld } from '../worlds/lab-world';
import { allWorldNames } from '../worlds/worlds';
import { problemText } from './problem';
import { problemsOf, readLab } from './read-lab';

const YAML = `id: own
title: 파일 만들기
world: ready
machines: [web1-2]
unaided: true
goals: [{id: done, text: 있습니다., checks: [{holds: 'false', otherwise: 없습니다.}]}]
`;
const filesOf = (yaml = YAML, solution = 'node1# true\n') => ({
  'lab.yaml': yaml,
  'ko.md': '본문',
  'solution.sh': solution,
});
const problems = (yaml: string) => problemsOf(filesOf(yaml)).map((problem) => problemText(problem, 'en'));

describe('a lab in one language', () => {
  it('shows it to everyone', () => {
    const { title, text, goals } = readLab(null, filesOf());
    expect([title.en, text.en, goals[0]?.checks[0]?.otherwise?.en]).toEqual(['파일 만들기', '본문', '없습니다.']);
  });

  it('needs both texts once its title has both languages', () => {
    expect(problems(YAML.replace('파일 만들기', '{ko: 가, en: a}'))).toEqual([
      expect.stringContaining('goals.done.text'),
      expect.stringContaining('otherwise'),
      expect.stringMatching(/^en\.md/),
    ]);
  });
});

it('reads a prompt like node1-3 as a range, unless a machine has that name', () => {
  const [solution] = readLab(null, filesOf(YAML, 'node1-3# id\ndb09-10# id\nweb1-2# id\n')).solutions;
  expect(solution?.steps.map(({ machine }) => machine)).toEqual(['node1', 'node2', 'node3', 'db09', 'db10', 'web1-2']);
});

describe('a topology', () => {
  const yaml = `${YAML}topology:
  networks: [{name: bank, subnet: 10.20.0.0/24}, {name: san, subnet: 10.30.0.0/24}]
  machines: [{name: a1}, {name: a2}, {name: store, networks: [san], number: 99}]
  disks: [{size: 1G, machines: [a1, a2]}, {size: 500M, machines: [a2]}]
`;

  it('has the machines, addresses and disks that it declares', async () => {
    const sandbox = new Sandbox(await labWorld(readLab(null, filesOf(yaml)), 1, () => Promise.reject()));
    const output = async (machine: string, command: string) => {
      const { stdout, stderr } = await sandbox.type({ machine, command });
      return stdout + stderr;
    };
    expect(Object.keys(sandbox.world.machines)).toEqual(['host', 'a1', 'a2', 'store']);
    expect(await output('a1', 'ping -c1 a2; ping -c1 store')).toMatch(/from .*10\.20\.0\.12.*from .*10\.30\.0\.99/s);
    await output('a1', 'mkfs.xfs -L both /dev/sdb');
    expect(await output('a2', 'blkid /dev/sdb; lsblk /dev/sdc')).toMatch(/LABEL="both".*500M/s);
    await output('a1', 'pcs host auth -u hacluster -p centos a1 a2; pcs cluster setup c a1 a2 --start --wait=120');
    expect(await output('a2', 'pcs status')).toContain('Online: [ a1 a2 ]');
  });

  it.each([
    ['name: a2', 'name: a1', 'a1 is already in use'],
    ['name: a2', 'name: a2, number: 99', '99 is already in use'],
    ['[san]', '[sann]', 'write san'],
    ['[a2]', '[b7]', 'there is no machine b7'],
    ['10.30.0.0/24', '10.30.0.0/31', 'from /8 to /30'],
    ['world: ready', 'world: san', 'needs the world bare or ready'],
  ])('is refused with %s changed to %s', (from, to, said) => {
    expect(problems(yaml.replace(from, to))[0]).toContain(said);
  });
});

it('documents every start world', async () => {
  const manual = ['lab-start', 'start-worlds'].map((page) => readFileSync(`docs/reference/${page}.md`, 'utf8')).join();
  expect((await allWorldNames()).filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});
