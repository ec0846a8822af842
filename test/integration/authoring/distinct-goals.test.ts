import { expect, test } from 'vitest';
import { opened } from './notebook';

const COMMANDS = [
  'pcs resource create loan_ip ocf:heartbeat:IPaddr2 ip=192.168.122.55 cidr_netmask=24',
  'pcs constraint location loan_ip prefers duri=100',
  'pcs node standby duri',
  'pcs node unstandby duri',
];

test('a check that a later step needs joins the goal that has its words', { timeout: 200_000 }, async () => {
  const steps = COMMANDS.map((command) => `hana# ${command}\n`).join('');
  const { importer } = await opened(`---\nquorate:\n  nodes: [hana, duri]\n---\n# Loans\n\n${steps}`);
  const { proposals } = await importer.build();

  const placed = proposals.filter(({ text }) => text.en.includes('returns there by itself'));
  expect(placed.map(({ goal }) => goal?.checks?.map((check) => Object.keys(check)[0]))).toEqual([['probe', 'running']]);
});
