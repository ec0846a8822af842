import { expect, test } from 'vitest';
import { tinyLab } from '../../grading/testing';
import { checkLab } from '../check';

const lab = tinyLab([{ succeeds: 'node1# test -f /root/a' }]);
const FILE = 'wrong/requirements.yaml';

async function findingFor(fields: object) {
  const files = {
    ...lab.files,
    'en.md': 'Create **the file**\n`a`, and then b.',
    'solution.sh': 'node1# touch /root/a\nnode1# touch /root/b\n',
    [FILE]: `\n- ${JSON.stringify({ says: 'Create the file a', fails: 'g0', ...fields })}`,
  };
  const { findings } = await checkLab(files, { find: async () => lab, only: ['requirement'] });
  return findings.at(-1);
}

test.each([{ without: 'node1# touch /root/a' }, { replace: { '/a': '/c' } }, { append: 'node1# rm -f /root/a' }])(
  'the goal notices %j',
  async (change) => {
    expect(await findingFor(change)).toMatchObject({ kind: 'requirement', holds: true, goals: ['g0'] });
  },
);

test.each([
  [{ without: '/root/b' }, 'g0 accepts an attempt'],
  [{ without: '/root/a', says: 'Delete it' }, 'no text of the lab says'],
  [{ without: '/root/a', fails: 'weaknesses' }, 'misses the goal g0'],
  [{ without: '/root/c' }, 'no step of solution.sh'],
  [{ replace: { mkdir: 'touch' } }, 'no step of solution.sh'],
  [{ fails: 'g9' }, 'there is no goal g9'],
  [{ from: 'wrong/absent.sh' }, 'there is no file'],
  [{ append: 'rm a' }, 'rm a'],
  [{ witout: '/root/a' }, 'witout'],
])('%j is reported at its line', async (change, message) => {
  expect(await findingFor(change)).toMatchObject({
    holds: false,
    detail: expect.stringContaining(message),
    problems: [{ file: FILE, line: 2 }],
  });
});
