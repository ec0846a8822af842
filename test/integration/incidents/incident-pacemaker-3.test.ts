/** Accounts of what a real Pacemaker 3.0.0 cluster on Debian 13 wrote. The files are cut down to the lines that matter. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { GivenFile } from '../../../src/incidents/files/unpack';
import { given } from '../reports';
import { log, storyOf, summaryOf } from './written-logs';

const recorded = (name: string): GivenFile => ({
  ...given(name, readFileSync(new URL(`./pacemaker-3/${name}`, import.meta.url))),
  time: Date.UTC(2026, 11, 27),
});
const sentencesOf = async (...files: GivenFile[]) => (await storyOf(...files)).events.map(({ text }) => text.en);

describe('a log in which pcs replaced the whole configuration', () => {
  const told = sentencesOf(recorded('parameter-changes.node2.log.gz'));

  test('tells of the values that changed, and not of those that were restated', async () => {
    expect((await told).filter((text) => /^Set .*instance_attributes/.test(text))).toEqual([
      'Set store-instance_attributes-fake to two.',
      'Set addr-instance_attributes-iflabel to inv.',
      'Set addr-instance_attributes-ip to 192.168.90.72.',
    ]);
    expect((await told).filter((text) => text.includes('pdu.'))).toEqual(['Added or changed pdu.']);
  });

  test('does not take a reload for a start, nor a removed attribute for a removed operation', async () => {
    const reload = (await told).findIndex((text) => text.startsWith('store was reloaded on node2.'));
    expect((await told)[reload + 1]).toMatch(/^Removed site-monitor-interval-10s\./);
    expect(await told).toContainEqual(expect.stringMatching(/^Removed addr-monitor-interval-10s enabled\./));
  });

  test('says so if it cannot show what changed', async () => {
    const rows = `10 pacemaker-based +  /cib/configuration/resources/primitive[@id='web']:  @id=web, @class=ocf, @type=Dummy
      10 pacemaker-controld Transition 2 aborted by cluster_property_set.cib-bootstrap-options 'modify': Configuration change`;
    expect(await sentencesOf(log('a', rows))).toEqual([
      'The configuration was replaced. The logs don’t show which settings changed.',
    ]);
  });
});

describe('a report of a power loss of node2 and, a minute later, a partition that cut off node3', () => {
  const report = recorded('power-loss-and-partition.tar.bz2');

  test('tells of both fencings and their causes', async () => {
    const fencings = (await sentencesOf(report)).filter((text) => text.includes('was fenced'));
    expect(fencings).toEqual([
      expect.stringMatching(/^node2 was fenced because the cluster lost contact with it\. .* at 15:11:34\.$/),
      expect.stringMatching(/^node3 was fenced .* cut off from the others\. node1 completed .* at 15:12:36\.$/),
    ]);
  });

  test('does not doubt the resources of node2 because the minority lost it', async () => {
    const summary = await summaryOf(report);
    expect(summary).toMatch(/app was down for 1 to 13 s/);
    expect(summary).not.toMatch(/down .*from 15:12:/);
    expect((await sentencesOf(report)).filter((text) => text === 'node2 joined the cluster.')).toHaveLength(1);
  });
});

test('results in the words of Pacemaker 3 are told as those of 2.1 are', async () => {
  const rows = (timedOut: string, error: string, ok: string) =>
    `10 pacemaker-controld Result of start operation for db on a: ${error} (no disk)
    20 pacemaker-controld Result of stop operation for web on a: ${timedOut} after 4s (Resource agent did not complete within 4s)
    30 pacemaker-controld Result of start operation for vip on a: ${ok}`;
  const told = await sentencesOf(log('a', rows('Timed out', 'Error occurred', 'OK')));
  expect(told).toContainEqual(expect.stringMatching(/stop of web timed out/));
  expect(told).toEqual(await sentencesOf(log('a', rows('Timed Out', 'error', 'ok'))));
});
