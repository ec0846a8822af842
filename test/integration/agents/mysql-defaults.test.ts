import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

test.each([
  'crm_resource --show-metadata ocf:heartbeat:mysql',
  'OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/heartbeat/mysql meta-data',
  'man ocf_heartbeat_mysql',
])('%s lists the paths that the agent uses on CentOS', async (command) => {
  const shown = await machinesOf(await startWorld('ready', 1)).run('node1', command);
  for (const path of ['/etc/my.cnf', '/var/lib/mysql/mysql.sock', '/var/run/mysql/mysqld.pid', '/var/log/mysqld.log'])
    expect(shown.includes(path), path).toBe(true);
});
