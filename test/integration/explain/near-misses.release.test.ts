import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { explain, firstQuestion } from '../../../src/explain/explain';
import { Replay } from '../../../src/explain/work/replay';
import { workOfScript } from '../../../src/explain/work/script-work';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';

const course = labCatalogue();

test.for([
  ['cluster-lab', 'firewall-closed', /^node2: .*192\.168\.90\.130/, [/^nmcli con add /]],
  ['pcs-lab', 'other-nodes', /lists the nodes .*node2/, [/cluster setup/]],
  ['bonded-link', 'round-robin', /balance-rr.*Try `[^`]*active-backup/, [/^nmcli con add .*miimon/]],
  ['tie-breaker', 'other-node', /auto_tie_breaker_node/, [/^sed.*corosync.conf/]],
] as const)('the cause of %s/%s says only what is so', async ([id, name, text, lines]) => {
  const loaded = await course.load(id);
  const start = await loaded.start(1);
  const lab = loaded.variantFor(start);
  const work = await Replay.of(
    lab,
    workOfScript(start, expandRanges(parseScript(lab.files[`wrong/${name}.sh`] ?? ''))),
  );
  const question = await firstQuestion(lab, await work.end());
  expect(question && (await explain(work, question, { withoutRepair: true }))?.cause).toMatchObject({
    text: { en: expect.stringMatching(text) },
    lines: lines.map((line) => ({ text: expect.stringMatching(line) })),
  });
});
