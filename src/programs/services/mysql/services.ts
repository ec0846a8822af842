import { mysql } from '../../../agents/ocf/mysql';
import { mysqlClient } from '../../../servers/clients/mysql';
import { shutDown } from '../../../servers/mysql/server';
import { service } from '../../../servers/mysql/service';
import { daemonOf } from '../../../servers/sql/server';
import { loadSqlite } from '../../../servers/sql/sqlite';
import type { Services } from '../../kit/family';

const services: Services = {
  units: { 'mariadb.service': service, 'mysqld.service': service },
  daemons: { mysql: daemonOf('mysql', shutDown) },
  clients: [mysqlClient],
  agents: { 'ocf:heartbeat:mysql': mysql },
};

export async function load(): Promise<{ services: Services }> {
  await loadSqlite();
  return { services };
}
