import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { worldFacts } from '../../analysis/facts/world-facts';
import { startWorld } from '../worlds/worlds';
import { FUNCTIONS } from './functions';

test('the manual names every fact and function', async () => {
  const manual = ['facts', 'conditions'].map((page) => readFileSync(`docs/reference/${page}.md`, 'utf8')).join();
  const words = new Set(manual.match(/(?<=[`.])\w+/g));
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
