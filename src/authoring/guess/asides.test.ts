import { expect, it } from 'vitest';
import { readGuide } from './guide';

const block = (...lines: string[]) => ['', '```sh', ...lines, '```', ''].join('\n');

const STOP = 'pcs cluster stop --all';

async function read(text: string) {
  const { steps, unplayed, topology } = await readGuide(`${block('pcs cluster setup c a1 a2')}\n${text}`);
  return {
    played: steps.slice(1).map(({ command }) => command),
    listed: unplayed.map(({ message }) => message.en).join('\n'),
    machines: topology.machines.map(({ name }) => name),
  };
}

it.each([
  `Do _not_ type this, as it ends the service:${block(STOP)}`,
  `Never run this. It ends the service:${block(STOP)}`,
  `Avoid the following. Clients would notice.${block(STOP)}`,
  `**Wrong:**${block(STOP)}`,
  `이렇게 하면 안 됩니다.${block(STOP)}`,
  `${block(STOP)}Never run the command above.`,
  block("# don't do this", STOP),
  block(`${STOP} # never run this`),
])('a warning is listed, and not played: %j', async (text) => {
  expect(await read(text)).toMatchObject({ played: [], listed: expect.stringContaining(STOP) });
});

it.each([
  'To avoid this, stop everything:',
  'Do not do this in production:',
  "Don't use kill, but this:",
  "Don't run this on a2:",
  'Never do this by hand. Let pcs do it:',
  'The two resources should not run on the same node:',
  '다음 명령을 잊지 마세요.',
  '이 명령으로 공유 스토리지 마운트를 해제합니다.',
])('%j forbids nothing here', async (words) => {
  expect((await read(words + block(STOP))).played).toEqual([STOP]);
});

it.each([
  [`| \`${STOP}\` | stops it |`, STOP],
  [`For upkeep, consider:\n- a standby\n- a full stop: \`${STOP}\``, STOP],
  [`- ${STOP}`, STOP],
  [`~~~yaml\nsteps:\n  ${STOP}\n~~~`, 'steps:'],
  [block('dnf --enablerepo=... install pcs'), '=...'],
  [block('hostnamectl set-hostname NAME_OF_MACHINE'), 'NAME_OF_MACHINE'],
  [block('pcs quorum device add model net host=WITNESS_IP'), 'WITNESS_IP'],
])('%j is listed, and gives neither a step nor a machine', async (text, listed) => {
  expect(await read(text)).toEqual({ played: [], listed: expect.stringContaining(listed), machines: ['a1', 'a2'] });
  expect((await read('')).listed).not.toContain(listed);
});

it('a guide is said to play no failover until a command makes one', async () => {
  expect((await read('')).listed).toContain('no command takes a node down');
  expect((await read(block('pcs node standby a1'))).listed).toBe('');
});

it('capitals are a placeholder where an address belongs, and a name elsewhere', async () => {
  const { played } = await read(
    block('pcs resource create SHOP_IP IPaddr2 ip=VIRTUAL_IP', 'pcs resource move SHOP_IP'),
  );
  expect(played).toEqual(['pcs resource move SHOP_IP']);
});

it("tells root's prompt from a heading outside the fences", async () => {
  const { played } = await read('# lvm basics\n\n# pvcreate /dev/vdb\nNow we add a user.\n\n# useradd kim');
  expect(played).toEqual(['pvcreate /dev/vdb', 'useradd kim']);
});
