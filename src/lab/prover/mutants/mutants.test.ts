import { describe, expect, it } from 'vitest';
import { parseScript } from '../../../simulation/scripts/script';
import { readLab } from '../../format/read-lab';
import { checkLab } from '../check';
import type { ProverOptions } from '../prover';
import { renamedIds } from './ids';
import { respellings } from './spellings';
import { typos } from './typos';

const text = '{ko: 가, en: a}';
const changes = (mutants: readonly { change: string }[]) => mutants.map(({ change }) => change);

const filesOf = (fields: string, solution: string, task = 'a') => ({
  'lab.yaml': `id: tiny\ntitle: ${text}\nworld: after-trio\nmachines: [node1]\n${fields}`,
  'ko.md': '가',
  'en.md': task,
  'solution.sh': solution,
});
const goal = (check: string) => `goals: [{id: g, text: ${text}, settling: '!idle', checks: [${check}]}]\n`;
const holds = (condition: string) => goal(`{holds: "${condition}", otherwise: ${text}}`);

describe('mutants', () => {
  it('respell values and constraints', () => {
    const steps =
      parseScript(`node1# pcs resource create fs Filesystem device=/dev/a-b/c directory=/srv op monitor interval=9s
node1# pcs constraint order a then b; pcs booth ticket add t timeout=5
node1# ssh node2 'firewall-cmd --add-service=http'`);
    expect(changes(respellings(steps))).toEqual([
      'interval=9s → interval=9',
      'device=/dev/a-b/c → device=/dev/mapper/a--b-c',
      'directory=/srv → directory=/srv/',
      'pcs constraint order a then b → pcs constraint order set a b',
      '--add-service=http → --add-port=80/tcp',
    ]);
    expect(respellings(steps).at(-1)?.steps[0]?.command).toBe("ssh node2 'firewall-cmd --add-port=80/tcp'");
  });

  it('rename an id wherever it is one, unless the task names it', () => {
    const solution = `node1# pcs resource create web Dummy --group all
node1# pcs resource create mysql mysql user=mysql; pcs resource clone mysql; touch mysql
node1# pcs constraint order mysql-clone then web`;
    const task = 'Call it `web`.\n\n```sh node1\npcs resource config mysql\n```\n';
    const lab = readLab(null, filesOf(holds('true'), solution, task));
    const [renamed, ...others] = renamedIds(lab, parseScript(solution), new Set(['all']));
    expect(others).toEqual([]);
    expect(renamed?.steps.map(({ command }) => command)).toEqual([
      'pcs resource create my-mysql mysql user=mysql; pcs resource clone my-mysql; touch mysql',
      'pcs constraint order my-mysql-clone then web',
    ]);
  });

  it('mistype values, but not subcommands, options or waits', () => {
    const steps = parseScript('node1# sleep 5; pcs resource update a_1 ip=10.0.0.9/24 nic=eth1 --force --wait=30');
    expect(changes(typos(steps))).toEqual(['a_1 → aa_1', 'ip=10.0.0.9/24 → ip=10.0.0.0/24', 'nic=eth1 → nic=ethh1']);
  });
});

describe('the proof of mutants', () => {
  const CREATE = 'pcs resource create vip IPaddr2 ip=192.168.90.200 op monitor interval=10s';
  const check = (fields: string, options: Partial<ProverOptions>) =>
    checkLab(filesOf(fields, `node1# ${CREATE}\n`), { find: () => Promise.reject(), allMutants: true, ...options });
  const failures = async (fields: string, ...only: NonNullable<ProverOptions['only']>) =>
    (await check(fields, { only })).findings.flatMap(({ holds, demand }) => (holds ? [] : demand));
  const byId = `unaided: true\ntolerated: all\n${holds("size(resources('vip')) == 1")}`;
  const byBehaviour = goal('{servedAt: {address: 192.168.90.200, from: node4}}');

  it('fails a lab that matches the configuration, and proves one that checks behaviour', async () => {
    expect(await failures(byId, 'spelling', 'harm')).toEqual([
      'another spelling passes (solution.sh:1, vip → my-vip)',
      expect.stringMatching(/^a harmful change is noticed .*pcs resource disable vip/),
    ]);
    expect(await failures(byBehaviour, 'spelling', 'harm')).toEqual([]);
  });

  it('skips what is exempt', async () => {
    expect(await failures(`${byId}exempt: [my-vip]\n`, 'spelling')).toEqual([]);
  });

  it('finds a hint that only repeats the solution after a typo', async () => {
    const hint = (when: string, type: string) =>
      `  - {goal: g, when: "${when}", nudge: ${text}, diagnosis: ${text}, command: {machine: node1, type: ${type}}}\n`;
    const create = hint('true', CREATE);
    const update = hint("size(resources('vip')) == 1", 'pcs resource update vip ip=192.168.90.200');
    expect(await failures(`${byBehaviour}hints:\n${create}`, 'typo')).toEqual([
      expect.stringContaining('ip=192.168.90.200 → ip=192.168.90.201'),
    ]);
    const sampled = await check(`${byBehaviour}hints:\n${update}${create}`, {
      only: ['typo'],
      allMutants: false,
    });
    expect(sampled).toMatchObject({ holds: true, mutants: { tried: 2, of: 3 } });
  });
});
