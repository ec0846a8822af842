import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { explain, firstQuestion } from '../../../src/explain/explain';
import { Replay } from '../../../src/explain/work/replay';
import { workOfScript } from '../../../src/explain/work/script-work';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';

const course = labCatalogue();

/** Explains a lab's solution with a slip, without the author's hints. */
async function explained(id: string, right: string | RegExp, wrong: string) {
  const loaded = await course.load(id);
  const start = await loaded.start(1);
  const lab = { ...loaded.variantFor(start), hints: [] };
  const script = (lab.files['solution.sh'] ?? '').replace(right, wrong);
  const work = await Replay.of(lab, workOfScript(start, expandRanges(parseScript(script))));
  const question = await firstQuestion(lab, await work.end());
  const { cause, repair, isRepaired } = (question && (await explain(work, question))) ?? {};
  return {
    cause: cause?.text.en,
    line: cause?.lines[0]?.text,
    repair: repair?.map(({ text }) => text).join('; ') ?? null,
    isRepaired,
  };
}

test.for([
  ['ends at the goal if it is long', 'iscsi', /.*install targetcli\n/, '', /^dnf -y install targetcli;(?!.*iscsiadm)/],
  [
    'waits for a goal that is reached in passing',
    'ha-guest',
    'node standby node1',
    'node standby nodee1',
    /node1; sleep \d+; pcs node unstandby/,
  ],
  [
    'removes what no command updates',
    'second-link',
    'node2=192.168.110.120',
    'node2=192.168.110.121',
    /link delete 1; .*link add/,
  ],
  [
    'starts the resources that a later line needs',
    'apache',
    'LVM-activate',
    'LVM-activatee',
    /group add .*; restorecon/,
  ],
  [
    'restores a constraint that was replaced',
    'score',
    /$/,
    'node4# pcs constraint location A avoids node1.example.com\n',
    /location A prefers node1/,
  ],
] as const)('a repair %s', async ([, lab, right, wrong, commands]) => {
  expect(await explained(lab, right, wrong)).toMatchObject({
    repair: expect.stringMatching(commands),
    isRepaired: true,
  });
});

test('commands that adapt the rest of the work to a slip are no repair', async () => {
  expect(await explained('nfs-vdo', 'mkdir /mnt/export', 'mkdir /mnt/exportt')).toMatchObject({
    cause: expect.stringContaining('Try `/mnt/export`'),
    repair: null,
  });
});

test('a missing wait names the command that came too soon', async () => {
  expect(await explained('fence-loop', /.*sleep 80\n/, '')).toMatchObject({
    cause: expect.stringContaining('if you wait before this line'),
    line: expect.stringContaining('firewall-cmd'),
  });
});
