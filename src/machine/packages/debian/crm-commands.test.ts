import { expect, test } from 'vitest';
import { crmForms, crmStatements, withCrm } from './crm-commands';

test.each([
  ['pcs status --full', 'crm status'],
  ['pcs constraint --full', 'crm configure show'],
  ['pcs stonith update f1 pcmk_host_list=node1', 'crm resource param f1 set pcmk_host_list node1'],
  [
    'pcs stonith update f1 delay= && pcs stonith cleanup f1',
    'crm resource param f1 delete delay && crm resource cleanup f1',
  ],
  ['pcs resource group add site vip --before web', 'crm configure modgroup site add vip before web'],
  ['pcs resource update vip ip=10.0.0.1 nic=eth1', 'pcs resource update vip ip=10.0.0.1 nic=eth1'],
])('%s is written as %s', (pcs, crm) => {
  expect(withCrm(pcs)).toBe(crm);
});

test('a monitor is changed, or else added', () => {
  expect(crmForms('pcs resource update web op monitor interval=10s timeout=60s')).toEqual([
    'crm configure set web.monitor.interval 10s && crm configure set web.monitor.timeout 60s',
    'crm configure monitor web 10s:60s',
  ]);
});

test('a script is divided into its statements', () => {
  expect(crmStatements("crm configure <<'EOF'\nprimitive a Dummy \\\n  op monitor interval=5\nclone c a\nEOF")).toEqual(
    ['crm configure primitive a Dummy op monitor interval=5', 'crm configure clone c a'],
  );
});
