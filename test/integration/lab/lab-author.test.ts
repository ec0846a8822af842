import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { readLabFiles } from '../../../src/cli/labs';
import { main } from '../../../src/cli/main';
import { everydayIf } from '../../../src/kernel/test-runs';
import { unpackLink } from '../../../src/lab/format/pack';
import { studentEdition } from '../../../src/lab/format/student-edition';
import { TEMPLATES } from '../../../src/lab/format/templates';

const root = mkdtempSync(join(tmpdir(), 'quorate-labs-'));
afterAll(() => rmSync(root, { recursive: true }));

async function lab(...args: string[]): Promise<[status: number, said: string]> {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    return [await main(['lab', ...args]), spies.flatMap(({ mock }) => mock.calls.map(([text]) => text)).join('')];
  } finally {
    vi.restoreAllMocks();
  }
}

for (const { name } of TEMPLATES)
  test(
    `a new lab from the template ${name} is proved`,
    everydayIf(name === 'small' || name === 'failover'),
    async () => {
      const folder = join(root, `my-${name}`);
      await lab('new', folder, '--template', name);
      expect(await lab('check', folder)).toEqual([0, expect.stringContaining(`my-${name}: proved`)]);
    },
  );

test("a lab's scripts can wait and inject faults", async () => {
  const folder = join(root, 'directives');
  await lab('new', folder, '--template', 'small');
  const check = () => lab('check', folder, '--only', 'solution');
  appendFileSync(join(folder, 'solution.sh'), 'wait# 5\n');
  expect(await check()).toEqual([0, expect.any(String)]);
  appendFileSync(join(folder, 'solution.sh'), 'fault# {kind: power, machine: node1, action: off}\nwait# 5\n');
  expect((await check())[0]).toBe(1);
  for (const line of ['wait# soon', 'fault# {kind: powr}', 'fault# {kind: power, machine: nobody, action: off}']) {
    writeFileSync(join(folder, 'wrong', 'slip.sh'), `${line}\n`);
    expect(await check()).toEqual([1, expect.stringContaining('wrong/slip.sh:1: ')]);
  }
  rmSync(join(folder, 'wrong', 'slip.sh'));
  writeFileSync(join(folder, 'solution.sh'), 'fault# {kind: cable, machine: node1, nic: eth9, plugged: false}\n');
  expect(await check()).toEqual([1, expect.stringMatching(/solution\.sh:1: this can't be done: .*eth9/)]);
  writeFileSync(join(folder, 'before.sh'), 'fault# {kind: power, machine: nobody, action: off}\n');
  expect(await check()).toEqual([1, expect.stringMatching(/before\.sh:1: .*nobody/)]);
});

test('a folder is packed as a zip or a link, unless something is wrong with it', async () => {
  const [folder, zip] = [join(root, '2024'), join(root, 'out.zip')];
  await lab('new', folder, '--template', 'small');
  expect(await lab('new', folder)).toEqual([2, expect.stringContaining("isn't empty")]);
  const linked = async (...options: string[]) =>
    unpackLink((await lab('pack', folder, '--link', 'http://page/', ...options))[1]);
  await lab('pack', folder, '-o', zip);
  expect(readLabFiles(zip)).toEqual(studentEdition(readLabFiles(folder)));
  expect([await linked(), await linked('--student-edition')]).toEqual([readLabFiles(zip), readLabFiles(zip)]);

  await lab('pack', folder, '-o', zip, '--no-student-edition');
  expect(await lab('pack', folder, '-o', zip)).toEqual([2, expect.stringContaining("has a lab's solutions")]);
  expect((await lab('check', zip))[0]).toBe(0);
  expect(await linked('--no-student-edition')).toEqual(readLabFiles(zip));
  expect((await lab('pack', folder, '--link', 'http://page/', '--tools', 'course'))[1]).toMatch(/&tools=course\n$/);
  writeFileSync(join(folder, 'solution.sh'), 'nod1# true\n');
  expect(await lab('pack', folder, '-o', zip, '--language', 'ko')).toEqual([
    1,
    'solution.sh:1: 없는 머신입니다: nod1 → 이렇게 고칩니다: node1\n',
  ]);
  expect((await lab('pack', join(root, 'nowhere')))[0]).toBe(2);
}, 60_000);
