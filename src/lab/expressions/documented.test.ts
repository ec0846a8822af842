import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { worldFacts } from '../../analysis/facts/world-facts';
import { startWorld } from '../worlds/worlds';
import { FUNCTIONS } from './functions';

test('the manual names every fact and function', async () => {
  const [factsPage, grading] = ['facts', 'grading'].map((page) => readFileSync(`docs/reference/${page}.md`, 'utf8'));
  const conditions = grading!.slice(grading!.indexOf('## Conditions'), grading!.indexOf('## Hints'));
  const words = new Set((factsPage + conditions).match(/(?<=[`.])\w+/g));
  const facts = worldFacts(await startWorld('bare', 1));
  const machine = facts.machines.node1!;
  const { firewall, cluster, site, alerts, target, initiator, drbd, sbd, units } = machine;
  const groups = [
    facts,
    facts.networks.default!,
    machine,
    firewall,
    cluster,
    site,
    alerts,
    target,
    initiator,
    drbd,
    sbd,
    units.pcsd!,
  ];
  expect([...groups, FUNCTIONS].flatMap(Object.keys).filter((name) => !words.has(name))).toEqual([]);
});
