import { describe, expect, it } from 'vitest';
import { RELEASE_ONLY } from '../../../kernel/test-runs';
import { parseScript } from '../../../simulation/scripts/script';
import { checkLab } from '../check';
import type { Demand } from '../demands';
import { droppedOptions } from './options';

function proofOf(kind: Demand, holds: string, commands: string[], { task = 'a', allMutants = true } = {}) {
  const goals = [{ id: 'g', text: 'G', settling: '!idle', checks: [{ holds, otherwise: 'No.' }] }];
  const lab = {
    id: 'tiny',
    title: 'T',
    world: 'after-practice-pair',
    machines: ['node1'],
    unaided: true,
    goals,
  };
  const solution = commands.map((command) => `node1# ${command}\n`).join('');
  return checkLab(
    { 'lab.yaml': JSON.stringify(lab), 'en.md': task, 'solution.sh': solution },
    { find: () => Promise.reject(), only: [kind], allMutants },
  );
}

/** The changes that the lab is blamed for. */
const blamed = async (...given: Parameters<typeof proofOf>) =>
  (await proofOf(...given)).findings.flatMap(({ holds, demand }) =>
    holds ? [] : demand.replace(/^.*?:\d+, |\)$/g, ''),
  );

const TIMEOUT = ['pcs resource meta website failure-timeout=120s'];
const LITERAL = "meta('website', 'failure-timeout') == '120s'";
const DUMMIES = 'pcs resource create a ocf:pacemaker:Dummy; pcs resource create b ocf:pacemaker:Dummy';

it('options and operations are dropped so that the command stays valid', () => {
  const steps = parseScript(
    'node1# pcs resource create a Dummy op start timeout=9 monitor interval=5 timeout=7 meta priority=1',
  );
  expect(droppedOptions(steps).map(({ change }) => change.split(' → ')[0])).toEqual([
    'interval=5',
    'timeout=7',
    'meta priority=1',
    'start timeout=9',
    'monitor interval=5 timeout=7',
  ]);
});

describe('the proof', () => {
  it('demands that another unit passes', async () => {
    expect(await blamed('variant', LITERAL, TIMEOUT)).toEqual(['failure-timeout=120s → failure-timeout=2min']);
    expect(await blamed('variant', "same(meta('website', 'failure-timeout'), '120s')", TIMEOUT)).toEqual([]);
  });

  it("doesn't blame a lab for an order that has another effect", async () => {
    const commands = ['pcs resource meta website priority=1', 'pcs resource meta website priority=2'];
    const { findings } = await proofOf('variant', "meta('website', 'priority') == '2'", commands);
    expect(findings.at(-1)).toMatchObject({
      holds: true,
      detail: expect.stringMatching(/changes website meta priority/),
    });
  });

  it('demands a check of an operation that the task asks for', async () => {
    const commands = ['pcs resource create a ocf:pacemaker:Dummy op monitor interval=5s'];
    expect(await blamed('option', "runs('a') != ''", commands, { task: 'Monitor it every 5 seconds.' })).toEqual([
      "op monitor interval=5s → ''",
    ]);
  });

  it('finds that the test notices weakenings by itself', async () => {
    expect(await blamed('weakening', LITERAL, TIMEOUT, { allMutants: false })).toEqual([]);
  });

  it.for<[Demand, string, string[], RegExp]>([
    [
      'variant',
      "cib('node1', '//rsc_order')",
      [DUMMIES, 'pcs constraint order a then b; pcs constraint colocation add b with a'],
      /group add a-group a b$/,
    ],
    [
      'variant',
      "size(resources('both')) == 2",
      [DUMMIES, 'pcs resource group add both a b; pcs constraint location both prefers node2=500'],
      /^group both/,
    ],
    [
      'variant',
      "parameter('gw', 'host_list') == '192.168.90.1'",
      ['pcs resource create gw ocf:pacemaker:ping host_list=192.168.90.1 clone'],
      /device.example.net$/,
    ],
    [
      'option',
      "property('symmetric-cluster') == 'true'",
      ['pcs property set symmetric-cluster=true'],
      /symmetric-cluster= --force$/,
    ],
  ])('finds by an equivalent %s that %s is too strict', RELEASE_ONLY, async ([kind, holds, commands, change]) => {
    expect(await blamed(kind, holds, commands)).toContainEqual(expect.stringMatching(change));
  });
});
