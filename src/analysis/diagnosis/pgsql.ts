/** What keeps a copy of a replicated PostgreSQL database from taking over. */

import { settingsOf } from '../../agents/ocf/pgsql/settings';
import { exists, parentPath, readFileIfThere } from '../../machine/files';
import type { Postmaster } from '../../servers/postgresql/postmaster';
import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import { joined } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isReplicatedDatabase, type Primitive } from '../facts/primitives';
import { holderOf, promotedOn, roleOn } from '../judge/roles';
import { type Cause, type Description, localCause, on } from './cause';

const COPY = {
  ko: '현재 프라이머리에서 데이터를 복사한 뒤에 이 파일을 지웁니다.',
  en: 'Copy the data from the present primary, then remove that file.',
};
const CHOOSE = {
  ko: '남은 프라이머리가 없습니다. data-status가 LATEST인 노드(없으면 STREAMING|SYNC인 노드)에서만 이 파일을 지우고 리소스를 cleanup한 뒤, 그 데이터를 다른 노드에 복사합니다.',
  en: 'No primary is left. Remove that file only on the node whose data-status is LATEST (or else STREAMING|SYNC), clean the resource up, and copy its data to the others.',
};

/** A former primary stays out until an administrator has replaced its data. The old data is kept, for rows to rescue. */
export function lockedOut(world: World, primitive: Primitive, machine: Machine): Cause[] {
  const { id, parameters } = primitive;
  const { lockFile, pgdata, pgdba, master_ip, pgport, repuser, primary_conninfo_opt } = settingsOf({
    machine,
    parameters,
  });
  if (!isReplicatedDatabase(primitive) || !exists(machine, lockFile) || roleOn(machine, id)) return [];
  const data = quote(pgdata.replace(/\/+$/, ''));
  const password = /\bpassword=(\S+)/.exec(primary_conninfo_opt)?.[1];
  const copy = `${password ? `PGPASSWORD=${quote(password)} ` : ''}pg_basebackup -h ${master_ip} -p ${pgport} -U ${repuser} -D ${data}.new`;
  const swap = `mv ${data} ${data}.$(date +%s) && mv ${data}.new ${data} && rm ${quote(lockFile)}`;
  // Only root may be able to write beside the data directory.
  const prepare = `mkdir -p -m 700 ${data}.new && chown ${pgdba}: ${data}.new`;
  const rebuild = `${prepare} && su - ${pgdba} -c ${quote(copy)} && ${swap} && pcs resource cleanup ${id} && sleep 60`;
  const locked = {
    ko: `${machine.name} 노드는 ${id}의 프라이머리였으므로 ${lockFile} 파일이 시작을 막습니다.`,
    en: `${machine.name} was the primary of ${id}, so ${lockFile} keeps it from starting.`,
  };
  const told =
    promotedOn(world, id).length > 0
      ? { ...joined(locked, COPY), commands: [on(machine, rebuild)] }
      : { ...locked, cure: CHOOSE };
  return [localCause('former-primary', machine, { ...told, look: `ls -l ${quote(lockFile)}` })];
}

/** Replication doesn't carry pg_hba.conf, so a rule may be on some nodes only. */
export function missingAccessRules({ parameters }: Primitive, nodes: readonly Machine[]): Cause[] {
  return nodes.flatMap((machine) => {
    const { config, pgdba, pgctl, pgdata } = settingsOf({ machine, parameters });
    const path = `${parentPath(config)}/pg_hba.conf`;
    const rulesOn = (node: Machine): string[] => readFileIfThere(node, path)?.match(/^host.*/gm) ?? [];
    const rule = nodes.flatMap(rulesOn).find((each) => !rulesOn(machine).includes(each));
    if (!rule || !exists(machine, path)) return [];
    return localCause('access-rule', machine, {
      ko: `${machine.name}의 ${path} 파일에는 다른 노드에 있는 줄이 없습니다: ${rule}`,
      en: `On ${machine.name}, ${path} lacks a line that another node has: ${rule}`,
      look: `cat ${quote(path)}`,
      fix: `echo ${quote(rule)} >> ${quote(path)} && su - ${pgdba} -c ${quote(`${pgctl} -D ${pgdata} reload`)} && sleep 60`,
    });
  });
}

/** The settings with which a primary confirms a commit before a standby has it. */
export async function unreplicatedCommits(
  { id, parents, parameters }: Primitive,
  nodes: readonly Machine[],
): Promise<Cause[]> {
  const { serversOn } = await import('../../servers/sql/server');
  const cause = (machine: Machine, subject: string, rest: Omit<Description, 'kind'>) =>
    localCause('unreplicated-commits', machine, { resource: id, subject, ...rest });
  const local = nodes.flatMap((machine) => {
    const { pgdba, pgport } = settingsOf({ machine, parameters });
    const server = serversOn<Postmaster>(machine, 'postgres').find(({ port }) => port === Number(pgport));
    const level = server?.settings.synchronous_commit ?? 'on';
    if (level !== 'off' && level !== 'local') return [];
    const psql = (...sql: string[]) => `su - ${pgdba} -c "psql -p ${pgport} -c ${sql.map(quote).join(' -c ')}"`;
    return cause(machine, `${id}:${machine.name}`, {
      ko: `${machine.name}의 synchronous_commit 값이 ${level}이므로, 이 노드가 ${id}의 프라이머리일 때 커밋이 스탠바이를 기다리지 않습니다.`,
      en: `synchronous_commit is ${level} on ${machine.name}, so commits wait for no standby while it is the primary of ${id}.`,
      look: psql('SHOW synchronous_commit'),
      fix: psql('ALTER SYSTEM SET synchronous_commit = on', 'SELECT pg_reload_conf()'),
    });
  });
  const primary = holderOf(nodes, id);
  if (parameters.rep_mode === 'sync' || !primary) return local;
  // The primary keeps its lock file unless the standbys have stopped before it.
  const [clone] = parents;
  const standbys = nodes.flatMap((node) => (node !== primary && roleOn(node, id) && node.pacemaker?.nodeName) || []);
  const steps = [
    ...standbys.map((node) => `ban ${clone} ${node} --wait`),
    `disable ${clone} --wait`,
    `update ${id} rep_mode=sync`,
    ...standbys.map((node) => `clear ${clone} ${node}`),
    `enable ${clone}`,
  ];
  const mode = cause(primary, id, {
    ko: `${id} 리소스가 rep_mode=async로 복제하므로, 커밋이 스탠바이를 기다리지 않습니다. 모드를 바꾸면 데이터베이스가 재시작됩니다.`,
    en: `${id} replicates with rep_mode=async, so commits wait for no standby. Changing the mode restarts the database.`,
    look: `pcs resource config ${id}`,
    cure: { ko: 'rep_mode=sync를 사용합니다.', en: 'Use rep_mode=sync.' },
    fix: steps.map((step) => `pcs resource ${step}`).join(' && '),
  });
  return [mode, ...local];
}
