import { expect, test } from 'vitest';
import { readLab } from '../../format/read-lab';
import { tinyLab } from '../../grading/testing';
import type { Finding } from '../finding';
import { prove } from '../prover';

const TEXT = '{ko: 가, en: a}';

/** The commands that the proof objects to, in a lab that only asks for the file `needed`. */
async function unneeded(solution: string, { strict = false, exempt = '' } = {}) {
  const yaml = `
id: tiny
title: ${TEXT}
world: bare
machines: [node1]
tolerated: all
exempt: [${exempt}]
goals:
  - id: file
    level: required
    text: ${TEXT}
    checks: [{probe: {machine: node1, run: test -e /root/needed}, otherwise: ${TEXT}}]
`;
  const lab = readLab('tiny', { 'lab.yaml': yaml, 'ko.md': '가', 'en.md': 'a', 'solution.sh': solution });
  const { findings, warnings } = await prove(lab, { find: async () => lab, only: ['omission'], strict });

  const commandsOf = (all: readonly Finding[]) => all.filter(({ holds }) => !holds).map(({ step }) => step?.command);
  return { errors: commandsOf(findings), warnings: commandsOf(warnings) };
}

const CHAIN = 'node1# touch other && touch needed';

test('an unneeded command of a chain is an error', async () => {
  expect(await unneeded(CHAIN)).toEqual({ errors: ['touch other'], warnings: [] });
});

test('an exempt command stays a warning, which fails a strict proof', async () => {
  const exempt = 'without touch other';

  expect(await unneeded(CHAIN, { exempt })).toEqual({ errors: [], warnings: ['touch other'] });
  expect(await unneeded(CHAIN, { exempt, strict: true })).toEqual({ errors: ['touch other'], warnings: [] });
});

test('an unneeded chain is one error', async () => {
  const { errors } = await unneeded('node1# touch a; touch b\nnode1# touch needed');

  expect(errors).toEqual(['touch a; touch b']);
});

test.each([
  'cd /root; ls; name=needed; touch $name; sleep 3; cat needed',
  'until test -e needed; do touch needed; sleep 1; done',
])('a chain may look, wait and loop: %s', async (line) => {
  expect(await unneeded(`node1# ${line}`)).toEqual({ errors: [], warnings: [] });
});

test('a precaution needs a reason, and covers only its own line', async () => {
  const { errors } = await unneeded(`# Precaution: keeps a copy.
node1# cp /etc/hosts a
node1# cp /etc/hosts b
node1# cp /etc/hosts c # 예방 조치: 사본을 남깁니다.
node1# cp /etc/hosts d
# Optional: the text only suggests it.
node1# cp /etc/hosts f
# Precaution:
node1# cp /etc/hosts e
node1# touch needed`);

  expect(errors).toEqual(['cp /etc/hosts b', 'cp /etc/hosts d', 'cp /etc/hosts e']);
});

test('a comment in a heredoc marks nothing', async () => {
  const write = 'cat > site.conf <<END\n# Optional: the port\nListen 81\nEND';

  expect((await unneeded(`node1# ${write}\nnode1# touch needed`)).errors).toEqual([write]);
});

test('a finding names every goal that misses an omitted line', async () => {
  const { files } = tinyLab([{ succeeds: 'node1# test -e /root/a' }, { succeeds: 'node1# test -e /root/b' }]);
  const lab = readLab(null, { ...files, 'solution.sh': 'node1# touch a b' });
  const { findings } = await prove(lab, { find: async () => lab, only: ['omission'] });

  expect(findings.find(({ kind }) => kind === 'omission')?.goals).toEqual(['g0', 'g1']);
});
