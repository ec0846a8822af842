import { expect, test } from 'vitest';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { copiesOn } from '../../../src/servers/postgresql/copies';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const DATA = '/var/lib/pgsql/data';
const CUT: Fault = { kind: 'link', from: 'node1', to: 'node2', cut: true };
const START = 'pg_ctl -s start';

function driving(world: World) {
  const simulation = Simulation.ofFork(world);
  const run = async (node: string, line: string, user = 'postgres') => {
    const { stdout, stderr } = await simulation.command(node, line, { user, env: { PGDATA: DATA }, limit: 600_000 });
    return (stdout + stderr).trim();
  };
  const sql = (node: string, ...statements: string[]) =>
    run(node, `timeout 3 psql -Atq ${statements.map((text) => `-c "${text}"`).join(' ')} || echo status $?`);
  return {
    simulation,
    run,
    sql,
    rows: (node: string) => sql(node, 'SELECT id FROM t ORDER BY id'),
    set: (node: string, setting: string) => sql(node, `ALTER SYSTEM SET ${setting}`, 'SELECT pg_reload_conf()'),
    log: (node: string) => run(node, `cat ${DATA}/log/*`),
    inject: (fault: Fault) => expect(simulation.runtime.transact((draft) => injectFault(draft, fault))).toBeNull(),
    wait: (seconds: number) => simulation.runtime.run(simulation.world.now + seconds * 1000),
  };
}

let prepared: World | undefined;

/** node1 streams the empty table t to node2. */
async function pair() {
  if (prepared) return driving(prepared);
  const lab = driving(await startWorld('ready', 1));
  for (const node of ['node1', 'node2'])
    await lab.run(
      node,
      'dnf -y install postgresql-server; firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload',
      'root',
    );
  await lab.run(
    'node1',
    `initdb -k; cd ${DATA}; echo "listen_addresses = '*'" >> postgresql.conf
    printf 'host replication rep all md5\\nhost all postgres all trust\\n' >> pg_hba.conf; ${START}`,
  );
  await lab.sql('node1', "CREATE USER rep REPLICATION PASSWORD 'p w'", 'CREATE TABLE t (id int, note text)');
  await lab.run('node2', `PGPASSWORD='p w' pg_basebackup -h node1 -U rep -D ${DATA} -R; ${START}`);
  prepared = lab.simulation.world;
  return lab;
}

test('an idle stream has no timer, and changes no file or process', async () => {
  const { simulation, wait, rows } = await pair();
  await wait(1);
  const before = simulation.world.machines.node2!;
  expect(copiesOn(before)).toMatchObject([{ role: 'standby', upstream: 'node1' }]);
  expect(simulation.world.queue.filter(({ type }) => type.startsWith('postgres'))).toEqual([]);
  await rows('node1');
  await wait(20);
  expect(simulation.world.machines.node2!.processes).toBe(before.processes);
  expect(simulation.world.machines.node2!.root).toBe(before.root);
});

test('every kind of change reaches the standby', async () => {
  const { sql, run } = await pair();
  const changes = [
    "INSERT INTO t VALUES (1, '한😀'), (2, '],[')",
    "UPDATE t SET note = '한😁' WHERE id = 1",
    'ALTER TABLE t ADD more int',
    'CREATE DATABASE a',
    'CREATE DATABASE b',
    'DROP DATABASE a',
    'CREATE TABLE u (id serial)',
    'DROP TABLE u',
    "INSERT INTO t VALUES (3, repeat('x', 300000))",
    'DELETE FROM t WHERE id = 3',
  ];
  expect(await sql('node1', ...changes)).toBe('');
  const dump = `pg_dumpall; ls -R ${DATA}/base`;
  expect(await run('node2', dump)).toContain('한😁');
  expect(await run('node2', dump)).toBe(await run('node1', dump));
});

test('a blocked commit survives saving, and ends when the link is back', async () => {
  const lab = await pair();
  await lab.set('node1', "synchronous_standby_names = '*'");
  lab.inject(CUT);
  expect(await lab.sql('node1', 'INSERT INTO t VALUES (1)')).toBe('status 124');
  const { rows, inject, wait } = driving(parseWorld(JSON.stringify(lab.simulation.world)));
  expect(await rows('node1')).toBe('');
  inject({ kind: 'heal' });
  await wait(1);
  expect([await rows('node1'), await rows('node2')]).toEqual(['1', '1']);
});

test.each([
  ['', ''],
  ['*', '1'],
])("on a slow link, standby names '%s' leave '%s' after a power loss", async (names, left) => {
  const { set, sql, rows, inject } = await pair();
  await set('node1', `synchronous_standby_names = '${names}'`);
  inject({ kind: 'link', from: 'node1', to: 'node2', delay: 500 });
  expect(await sql('node1', 'INSERT INTO t VALUES (1)')).toBe('');
  inject({ kind: 'power', machine: 'node1', action: 'off' });
  expect(await sql('node2', 'SELECT pg_promote()')).toBe('t');
  expect(await rows('node2')).toBe(left);
});

test('only remote_apply waits for a paused replay', async () => {
  const { set, sql } = await pair();
  await set('node1', "synchronous_standby_names = 'walreceiver'");
  await sql('node2', 'SELECT pg_wal_replay_pause()');
  expect(
    await sql('node1', 'INSERT INTO t VALUES (1)', 'SELECT sent_lsn - replay_lsn > 0 FROM pg_stat_replication'),
  ).toBe('t');
  expect(await sql('node1', 'SET synchronous_commit = remote_apply', 'INSERT INTO t VALUES (2)')).toBe('status 124');
});

test('a standby tells how long ago its last transaction was committed', async () => {
  const { sql, wait } = await pair();
  await sql('node1', 'INSERT INTO t VALUES (1)');
  await wait(7);
  expect(await sql('node2', 'SELECT now() - pg_last_xact_replay_timestamp()')).toMatch(/^00:00:07/);
});

test('a firewall keeps a killed walreceiver from reconnecting', async () => {
  const { run, sql, rows, log, wait } = await pair();
  await run('node1', 'firewall-cmd --remove-service=postgresql', 'root');
  await run('node2', `kill ${await sql('node2', 'SELECT pid FROM pg_stat_wal_receiver')}`);
  await sql('node1', 'INSERT INTO t VALUES (1)');
  expect(await rows('node2')).toBe('');
  expect(await log('node2')).toContain('No route to host');
  await run('node1', 'firewall-cmd --reload', 'root');
  await wait(6);
  expect(await rows('node2')).toBe('1');
});

test.each([
  ['SELECT 1', ''],
  ["SELECT pg_create_physical_replication_slot('s', true)", '1'],
  ["ALTER SYSTEM SET wal_keep_size = '1GB'", '1'],
])("after %s, a standby that missed a segment has '%s'", async (precaution, left) => {
  const { run, sql, rows, log } = await pair();
  await run('node2', 'pg_ctl stop');
  await sql(
    'node1',
    precaution,
    'SELECT pg_reload_conf()',
    'INSERT INTO t VALUES (1)',
    'SELECT pg_switch_wal()',
    'CHECKPOINT',
  );
  await run('node2', START);
  expect(await rows('node2')).toBe(left);
  expect((await log('node2')).includes('has already been removed')).toBe(left === '');
});

test('a backup and the archive restore what was written since', async () => {
  const { run, sql, set, rows, wait } = await pair();
  await set('node1', 'archive_mode = on');
  await set('node1', "archive_command = 'cp %p /tmp/archive/%f'");
  await run('node1', 'pg_ctl restart; pg_basebackup -D /tmp/backup');
  await sql('node1', 'INSERT INTO t VALUES (1)', 'SELECT pg_switch_wal()', 'INSERT INTO t VALUES (2)', 'CHECKPOINT');
  expect(await sql('node1', 'SELECT archived_count, failed_count FROM pg_stat_archiver')).toBe('0|1');
  await run('node1', 'mkdir /tmp/archive');
  await wait(61);
  await run(
    'node1',
    `pg_ctl stop -m immediate; cd /tmp/backup; touch recovery.signal
    echo "restore_command = 'cp /tmp/archive/%f %p'" >> postgresql.conf`,
  );
  expect(
    await run('node1', "pg_ctl -D /tmp/backup start -o '-c logging_collector=off -c recovery_target=immediate'"),
  ).toContain('is not simulated');
  await run('node1', `${START} -D /tmp/backup; sleep 1`);
  expect(await rows('node1')).toBe('1');
  expect(await sql('node1', 'SELECT * FROM pg_is_in_recovery()')).toBe('f');
});

test('pg_rewind recovers a crashed primary first, and drops what diverged', async () => {
  const { run, sql, rows } = await pair();
  await sql('node1', 'CHECKPOINT');
  await sql('node2', 'SELECT pg_promote()', 'INSERT INTO t VALUES (2)');
  await sql('node1', 'INSERT INTO t VALUES (1)');
  expect(await run('node1', `pg_ctl stop -m immediate; pg_rewind -D ${DATA} --source-server=host=node2 -R`)).toMatch(
    /crash recovery.*Done!$/s,
  );
  await run('node1', START);
  expect(await rows('node1')).toBe('2');
});

test('a data directory from before there was a log starts and can be copied', async () => {
  const { run, sql, rows } = await pair();
  await sql('node1', 'INSERT INTO t VALUES (1)');
  await run('node1', `pg_ctl stop; cd ${DATA}; rm -r global/pg_control pg_wal/* pg_replslot; ${START}`);
  await run(
    'node2',
    `pg_ctl stop; rm -r ${DATA}; PGPASSWORD='p w' pg_basebackup -h node1 -U rep -D ${DATA} -RC -S s; ${START}`,
  );
  await sql('node1', 'INSERT INTO t VALUES (2)');
  expect(await rows('node2')).toBe('1\n2');
});

test('a damaged control file keeps the server from starting', async () => {
  const { run, log } = await pair();
  await run('node2', `pg_ctl stop; echo junk > ${DATA}/global/pg_control; ${START}`);
  expect(await log('node2')).toContain('incorrect checksum in control file');
});

test.each([
  ['samenet', 'node2', /^1$/],
  ['samehost', 'node1', /^1$/],
  ['samehost', 'node2', /no pg_hba.conf entry/],
  ['.example.com', 'node2', /^1$/],
  ['.example.org', 'node2', /no pg_hba.conf entry/],
])('with the address %s in pg_hba.conf, %s gets %s', async (address, client, answer) => {
  const { run } = await pair();
  await run('node1', `echo 'host all all ${address} trust' > ${DATA}/pg_hba.conf; pg_ctl reload`);
  expect(await run(client, "psql -h node1 -Atc 'SELECT 1'")).toMatch(answer);
});

test.each(['postgresql.conf', 'postgresql.auto.conf', 'pg_hba.conf', 'PG_VERSION', 'global/pg_control'])(
  'a server does not start while %s belongs to root',
  async (name) => {
    const { run } = await pair();
    await run('node2', `chown root ${DATA}/${name}`, 'root');
    expect(await run('node2', `pg_ctl -s stop; ${START}`)).toContain(`file "${DATA}/${name}": Permission denied`);
    expect(await run('node2', 'pg_isready')).toContain('no response');
  },
);

test('the errors of restore_command do not bury why a standby cannot connect', async () => {
  const { run, set, wait } = await pair();
  await set('node2', "restore_command = 'cp /none/%f %p'");
  await set('node2', "primary_conninfo = 'host=node1 user=rep'");
  await wait(40);
  expect(await run('node2', `tail -n 4 ${DATA}/log/*`)).toContain('no password supplied');
});

test('synchronous_commit can be set for a database or a role', async () => {
  const { run, sql, set, inject } = await pair();
  await sql(
    'node1',
    'ALTER ROLE postgres SET synchronous_commit = local',
    'ALTER DATABASE postgres SET synchronous_commit TO remote_apply',
  );
  expect(await run('node2', 'pg_dumpall | grep synchronous')).toBe(
    "ALTER ROLE postgres SET synchronous_commit TO 'local';\nALTER DATABASE postgres SET synchronous_commit TO 'remote_apply';",
  );
  await set('node1', "synchronous_standby_names = '*'");
  inject(CUT);
  expect(await sql('node1', 'ALTER ROLE postgres RESET ALL', 'INSERT INTO t VALUES (1)')).toBe('');
  expect(await sql('node1', 'SHOW synchronous_commit', 'INSERT INTO t VALUES (2)')).toBe('remote_apply\nstatus 124');
});

test('a series fills a table, and the delay since is measured in seconds', async () => {
  const { sql, rows, wait } = await pair();
  await sql(
    'node1',
    "INSERT INTO t VALUES (generate_series(1, 2), 'a')",
    'INSERT INTO t (id) SELECT generate_series(3, 4) * 2',
    'INSERT INTO t SELECT generate_series(9, 9)',
  );
  expect(await rows('node2')).toBe('1\n2\n6\n8\n9');
  await wait(70);
  expect(await sql('node2', 'SELECT extract(epoch FROM now() - pg_last_xact_replay_timestamp())::int')).toBe('70');
  expect(await sql('node1', 'SELECT now() - backend_start FROM pg_stat_replication')).toMatch(/^00:01:10/);
  expect(await sql('node1', "SELECT extract(epoch FROM '1970-01-01 09:00:01.5+09')")).toBe('1.5');
});

test('a standby that restarts without its signal file skips the reserved serial numbers', async () => {
  const { run, sql } = await pair();
  await sql('node1', 'CREATE TABLE u (id serial)', 'INSERT INTO u DEFAULT VALUES');
  await run('node2', `pg_ctl -s stop; rm ${DATA}/standby.signal; ${START}`);
  expect(await sql('node2', 'INSERT INTO u DEFAULT VALUES RETURNING id')).toBe('34');
});

test('pg_archivecleanup removes the older segments of every timeline', async () => {
  const { run } = await pair();
  await run('node1', 'dnf -y install postgresql-contrib', 'root');
  const [later, older, kept] = ['000000010000000000000005', '000000020000000000000003.gz', '000000020000000000000004'];
  await run('node1', `mkdir /tmp/a; cd /tmp/a; touch ${later} ${older} ${kept}`);
  expect(await run('node1', `pg_archivecleanup -n -x .gz /tmp/a ${kept}`)).toBe(`/tmp/a/${older}`);
  expect(await run('node1', `pg_archivecleanup -x .gz /tmp/a ${kept}; ls /tmp/a`)).toBe(`${later}\n${kept}`);
});

const LOGIN = "PGPASSWORD='p w' psql -h 127.0.0.1 -U rep postgres -Atc 'SELECT 1'";
const demanding = (method: string) => `sed -i '1i host all rep all ${method}' ${DATA}/pg_hba.conf; pg_ctl -s reload`;

test('a scram rule refuses an MD5 password, and an md5 rule accepts either kind', async () => {
  const { run, sql } = await pair();
  expect(await run('node1', `${demanding('scram-sha-256')}; ${LOGIN}`)).toContain('password authentication failed');
  await sql('node1', "SET password_encryption = 'scram-sha-256'", "ALTER USER rep PASSWORD 'p w'");
  expect(await run('node1', LOGIN)).toBe('1');
  expect(await run('node1', `${demanding('md5')}; ${LOGIN}`)).toBe('1');
  expect(await run('node1', LOGIN.replace('p w', 'other'))).toContain('password authentication failed');
});

test('a world of 0.8 gains the replication programs, and SCRAM secrets where its server is set to make them', async () => {
  const { run, simulation } = await pair();
  await run('node1', 'rm -f /usr/bin/pg_{basebackup,controldata,rewind}', 'root');
  await run('node1', demanding('scram-sha-256'));
  const savedBy = (release: string) => driving(parseWorld(JSON.stringify({ ...simulation.closed(), release })));
  expect(await savedBy('0.8.1').run('node1', `${LOGIN}; pg_controldata`)).toMatch(
    /in production.*authentication failed/s,
  );

  await run('node1', `echo 'password_encryption = scram-sha-256' >> ${DATA}/postgresql.conf`);
  expect(await savedBy('0.8.1').run('node1', `${LOGIN}; pg_controldata`)).toMatch(/^1\n.*in production/s);
  expect(await savedBy('0.12.1').run('node1', `${LOGIN}; pg_controldata`)).toMatch(/failed.*command not found/s);
});

test.each(['', 'WITH (FORMAT csv, HEADER)'])('\\copy %s carries rows through a file unchanged', async (options) => {
  const { run, sql } = await pair();
  await sql('node1', `INSERT INTO t VALUES (1, NULL), (2, ''), (3, 'a,\\"b\nc'), (4, 'left out')`);
  await sql('node1', `\\copy (SELECT * FROM t WHERE id < 4) TO /tmp/t ${options}`, 'DELETE FROM t');
  expect(await run('node1', `psql -c "\\copy t (id, note) FROM '/tmp/t' ${options}"`)).toBe('COPY 3');
  expect(await sql('node1', "SELECT id, coalesce(note, 'null') FROM t")).toBe('1|null\n2|\n3|a,"b\nc');
  expect(await sql('node1', '\\copy t TO /tmp/t BINARY')).toContain('not simulated');
});

test('a stopped primary is no standby until it has run as one', async () => {
  const { run, simulation } = await pair();
  for (const node of ['node1', 'node2']) await run(node, `pg_ctl stop -m immediate; touch ${DATA}/standby.signal`);
  const { node1, node2 } = simulation.world.machines;
  expect([node1!, node2!].flatMap(copiesOn).map(({ role }) => role)).toEqual(['primary', 'standby']);
});
