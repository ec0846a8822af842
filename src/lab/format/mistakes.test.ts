import { expect, test } from 'vitest';
import { Catalogue } from '../catalogue';
import { checkLab } from '../prover/check';
import type { LabFiles } from './files';
import { labJsonSchema } from './json-schema';
import { problemText } from './problem';
import { TEMPLATES } from './templates';

const small = TEMPLATES.find(({ name }) => name === 'small')!.files('small');
const yaml = small['lab.yaml']!;

async function firstProblem(files: LabFiles) {
  const catalogue = new Catalogue({
    labs: [{ id: 'small', title: { ko: '', en: '' }, world: '' }],
    read: async () => files,
  });
  const proof = await checkLab(files, { id: 'small', find: (id) => catalogue.lab(id) });
  expect(proof.holds).toBe(false);
  const problem = proof.findings.flatMap(({ problems }) => problems)[0]!;
  expect(problem.message.ko + problem.cure.ko).toMatch(/니다/);
  expect(problem.cure.en).not.toBe('');
  return problemText(problem, 'en');
}

const HOLDS = "machines.node1.hostname == 'web1'";
const TOP = 'machines: [node1]';

// What stood there, what the author wrote instead, and what is said; of the last line written, unless lines are added to that.
test.each<[string, string, RegExp, number?]>([
  ['world: ready', 'world: redy', /no start world redy → write ready/],
  ['world: ready', 'world: start.json.gz', /no file start.json.gz/],
  ['world: ready', 'world:ready', /space behind each colon/],
  ['id: small', 'id: My Lab', /lower-case/],
  [TOP, 'machines: node1', /write a list/],
  [TOP, 'machines: [node1', /brackets in pairs/],
  [TOP, 'machines: [node1, nod2]', /no machine nod2 → write node2/],
  ['holds:', 'always:', /always belongs in a guard/],
  [TOP, `${TOP}\nafter: small`, /circle/],
  [TOP, `${TOP}\nafter: smal`, /write small/],
  [TOP, `${TOP}\nminutes: 0`, /> 0/],
  [TOP, `${TOP}\nvariables: {n: {from: 9, to: 1}}`, /not less than from/],
  [TOP, `${TOP}\nvariables: {n: [a, b]}`, /oneOf/],
  [TOP, `${TOP}\nvariables: {my-name: {oneOf: [a]}}`, /my-name.*letters/],
  [TOP, `${TOP}\nvariables: {name: {oneOf: [a]}}\nexercise: '{{nmae}}'`, /no variable nmae → write name/],
  [TOP, `${TOP}\nfiles: [{from: files/a}]`, /no file files\/a/],
  [TOP, `${TOP}\nfiles: [{from: en.md, machine: node1, to: /etc}]`, /Is a directory/],
  [TOP, `${TOP}\nfaults: [{unplug: node1 eth9}]`, /eth9/],
  [TOP, `${TOP}\nsymptoms: [{at: end, machine: node1, run: hostname, shows: '('}]`, /regular expression/],
  [TOP, `${TOP}\nsymptoms: [{at: start, machine: node1, run: hostname, shows: web1}]`, /isn't in what is printed/],
  ['tolerated: all', 'gradeAfterRestart: true\ntolerated: [standby]', /with gradeAfterRestart .* → remove tolerated/],
  ['id: name', 'id: name\n    state: {node1: {hostname: web1}}', /state belongs in the list checks/],
  ['    checks:', '    cheks:', /no field cheks → write checks/],
  ['id: name', 'id: name\n    level: requierd', /write required/],
  ['id: name', 'id: name\n    level: extended', /no goal is required/],
  ['id: name', 'id: name\n    latched: yes', /true or false/],
  ['id: name', 'id: name\n    settling: !idle', /in quotes/],
  ['id: name', 'id: name\n    choices: [a, b]', /no question/],
  ['en: It has another name.', 'en: "It has another name.', /quotes and brackets/],
  ['en: It has another name.', "en: ''", /empty/],
  ['en: It has another name.', 'en: *another*', /in quotes/],
  ['en: The name stays.', 'en: The name stays, really', /comma/],
  ['{ko: 이름이 남아 있습니다., en: The name stays.}', 'The name stays.', /write \{ko: …, en: …\}/],
  [HOLDS, "'pcs' in machines.node1.packages", /in quotes/],
  [HOLDS, `${HOLDS} and idle`, /&&/],
  [HOLDS, 'machines.node1.hostname == ‘web1’', /straight quotes/],
  [HOLDS, 'machines.node1.hostname == web1', /a text is 'web1'/],
  [HOLDS, 'machine.node1.running', /write machines$/],
  [HOLDS, 'machines.node1.hostname', /not true or false/],
  [HOLDS, `${HOLDS} || false && machines['node1'].cluster.qourate`, /write quorate/],
  [HOLDS, "fiel('node1', '/a') != ''", /no function fiel → write file/],
  [HOLDS, "file('nod1', '/a') != ''", /no machine nod1/],
  [HOLDS, "file('/a') != ''", /file\(machine, path\)/],
  ['run: cat /etc/hostname', 'run: cta /etc/hostname', /cta: command not found/],
  ['run: cat /etc/hostname', 'command: cat /etc/hostname', /write run/],
  ["'^web1$'", '"web\\d"', /single quotes/],
  ['type: hostnamectl set-hostname web1', 'type: hostname', /doesn't help/],
  ['{reboot: node1}', '{poweroff: node1}', /write powerOff/],
  ['{reboot: node1}', '{reboot: node1, wait: 5}', /either reboot or wait/],
  ['{reboot: node1}', 'reboot node1', /reboot: …/],
  ['{reboot: node1}', '{wait: 10s}', /a number/],
  ['{reboot: node1}', '{unplug: node1}', /node3 eth1/],
  ['{reboot: node1}', '{unplug: node1 eth9}', /eth9/],
  ['{reboot: node1}', '{fault: {kind: powr}}', /write power/],
  ['{reboot: node1}', '{fault: {kind: power, machine: node1}}', /action is missing/],
  ['{reboot: node1}', '{fault: {kind: split, island: [nod1]}}', /no machine nod1/],
  ['{reboot: node1}', '{run: {machine: node1, command: rebot}}', /rebot: command not found/],
  ['{reboot: node1}', '{powerOff: node1}', /fails trial reboot/, 1],
])(
  '%s written as %j',
  async (right, wrong, said, below = 0) => {
    const line = (yaml.slice(0, yaml.indexOf(right)) + wrong).split('\n').length + below;
    const text = await firstProblem({ ...small, 'lab.yaml': yaml.replace(right, () => wrong) });
    expect(text).toMatch(said);
    expect(text).toMatch(`lab.yaml:${line}: `);
  },
  30_000,
);

test.each<[string, string, RegExp]>([
  ['befor.sh', 'node1# true', /^befor.sh:1: .*before.sh/],
  ['before.sh', '\nnod1# true', /^before.sh:2: .*write node1/],
  ['solution.sh', '# later', /^solution.sh:1: the file is empty/],
  ['solution.sh', '[root@node1 ~]# hostname', /^solution.sh:1: .*"node1# "/],
  ['wrong/typo.sh', 'node1# hostnam web1', /^wrong\/typo.sh:1: .*command not found/],
  ['en.md', 'a\n\n![x](https://pictures.invalid/a.png)', /^en.md:3: .*network/],
  ['en.md', 'a\n\n[next](#lab=smal)', /^en.md:3: .*write small/],
  ['ko.md', ' \n', /^ko.md:1: the file is empty/],
])('%s that says %j', async (file, content, said) => {
  expect(await firstProblem({ ...small, [file]: content })).toMatch(said);
});

test('a file with nearly the right name is pointed out', async () => {
  const { 'lab.yaml': _, ...rest } = small;
  expect(await firstProblem({ ...rest, 'lab.yml': yaml })).toMatch(/rename lab.yml/);
});

test('editors are told what every field means', () => {
  const unexplained: string[] = [];
  JSON.stringify(labJsonSchema('ko'), (key, value) => {
    const fields = Object.entries<{ description?: string }>(key === 'properties' ? value : {});
    for (const [name, { description = '' }] of fields) if (!/[가-힣]/.test(description)) unexplained.push(name);
    // Faults have a manual of their own.
    return key === 'fault' || key === 'despite' ? null : value;
  });
  expect(unexplained).toEqual([]);
});
