import { expect, test } from 'vitest';
import { blankLab } from '../../src/authoring/blank';
import { setupOnlyLab } from '../../src/authoring/partial-lab';
import { addProposals } from '../../src/authoring/proposals/add-proposals';
import { propose } from '../../src/authoring/proposals/propose';
import { labCatalogue, readLabFiles } from '../../src/cli/labs';
import type { LabFiles } from '../../src/lab/format/files';
import { problemText } from '../../src/lab/format/problem';
import { readLab } from '../../src/lab/format/read-lab';
import { checkLab } from '../../src/lab/prover/check';
import type { Demand } from '../../src/lab/prover/demands';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { expandRanges, parseScript } from '../../src/simulation/scripts/script';
import { listFolder } from '../../tools/folders';

const FOLDER = 'test/cases/proposals';
const SLOW = { timeout: 900_000 };
const course = labCatalogue();
const find = (id: string) => course.lab(id);

async function withProposals(draft: LabFiles) {
  const start = await labWorld(readLab(null, setupOnlyLab(draft)), 1, find);
  const { proposals, tolerated } = await propose(draft, start, expandRanges(parseScript(draft['solution.sh'] ?? '')));
  const source = addProposals(draft['lab.yaml'] ?? '', proposals, tolerated);
  return { files: { ...draft, 'lab.yaml': source }, source, proposals };
}

async function problemsOf(files: LabFiles, only?: Demand[]): Promise<string[]> {
  const { findings } = await checkLab(files, { find, only });
  return findings.flatMap(({ problems }) => problems.map((problem) => problemText(problem, 'en')));
}

for (const name of listFolder(FOLDER))
  test(`the goals proposed for ${name} grade its other attempts as the task demands`, SLOW, async () => {
    const { files, source } = await withProposals(readLabFiles(`${FOLDER}/${name}`));
    expect(source).not.toContain('hints:');
    expect(await problemsOf(files, ['nothing', 'solution', 'exam', 'near-miss'])).toEqual([]);
  });

test('what a server is for is proposed, and how it is built only where that is not noticed', SLOW, async () => {
  const solution = [
    'node1# dnf -y install httpd',
    'node1# systemctl enable --now httpd',
    'node1# firewall-cmd --add-service=http',
    `node1# echo "it's 안녕" > /var/www/html/index.html`,
    'node1-2# systemctl stop chronyd',
  ];
  const { files, proposals } = await withProposals({ ...blankLab(), 'solution.sh': solution.join('\n') });
  expect(proposals.map(({ text }) => text.en)).toEqual([
    'On node1, httpd is enabled at boot.',
    "The page at 192.168.90.110 says “it's 안녕”.",
    'On node1 and node2, chronyd is not running.',
    "The firewall of node1 is on, and isn't bypassed by another default zone.",
  ]);
  expect(await problemsOf(files)).toEqual([]);
});

test("the goals of a repair don't tell the cure", SLOW, async () => {
  const { files, proposals } = await withProposals({
    ...blankLab('after-practice-trio', ['node1']),
    'before.sh': 'node1# pcs resource update website statusurl=http://127.0.0.1/missing',
    'solution.sh': 'node1# pcs resource update website statusurl=http://127.0.0.1/server-status; pcs resource cleanup',
  });
  expect(proposals.flatMap(({ goal }) => goal?.text.en ?? [])).toContain('The cluster runs website.');
  expect(files['lab.yaml']).not.toContain('statusurl');
  expect(await problemsOf(files, ['nothing', 'solution', 'omission'])).toEqual([]);
});

test('nothing is proposed for commands that only look', SLOW, async () => {
  expect((await withProposals({ ...blankLab(), 'solution.sh': 'node1# uptime' })).proposals).toEqual([]);
});
