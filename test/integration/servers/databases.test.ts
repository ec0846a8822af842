import { describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const VIP = '192.168.90.210';

const SERVERS = [
  {
    name: 'mariadb',
    service: 'mysql',
    agent: 'mysql',
    label: 'mysqld_db_t',
    datadir: '/var/lib/mysql',
    setUp: `chown mysql: /var/lib/mysql; systemctl start mariadb; mysql -e "CREATE DATABASE app; GRANT ALL ON app.* TO app IDENTIFIED BY 'pw'"`,
    client: (host: string) => `mysql -h ${host} -u app -ppw app -N`,
    prompt: 'MariaDB [app]> ',
    again: 'Trying to reconnect',
    random: 'rand()',
  },
  {
    name: 'postgresql',
    service: 'postgresql',
    agent: 'pgsql',
    label: 'postgresql_db_t',
    datadir: '/var/lib/pgsql/data',
    setUp: `cd /var/lib/pgsql/data; chown postgres: .; postgresql-setup --initdb; echo "listen_addresses = '*'" >> postgresql.conf
      echo host app app all md5 >> pg_hba.conf; systemctl start postgresql; su - postgres -c "psql -c \\"CREATE USER app PASSWORD 'pw'\\"; createdb app"`,
    client: (host: string) => `psql -Atq -v ON_ERROR_STOP=1 postgresql://app:pw@${host}/app`,
    prompt: 'app=> ',
    again: 'Attempting reset: Succeeded',
    random: 'random()',
  },
];

describe.each(SERVERS)('$name on a shared disk', { timeout: 120_000 }, (server) => {
  const { name, datadir, client } = server;
  let prepared: World | undefined;

  /** node1 serves a table with one row, node2 could, and node3 is the client. */
  async function lab() {
    const simulation = Simulation.ofFork(prepared ?? (await startWorld('san', 1)));
    const run = async (machine: string, line: string) => {
      const { status, stdout, stderr } = await simulation.command(machine, line, { limit: 600_000 });
      expect(status, `${line}\n${stderr}`).toBe(0);
      return stdout;
    };
    const sql = (text: string, host = 'node1') => run('node3', `${client(host)} 2>&1 <<'END' || true\n${text};\nEND`);
    const sitDown = async (host = 'node1') => {
      let shown = '';
      const output = (text: string) => {
        shown += text;
      };
      const terminal = new TerminalSession(simulation.processes, { machine: 'node3', columns: 200, rows: 24, output });
      const type = async (keys: string, seconds = 2) => {
        shown = '';
        terminal.input(keys);
        await simulation.runtime.run(simulation.world.now + seconds * 1000);
        return shown;
      };
      await type('');
      expect(await type(`${client(host)}\r`)).toContain(server.prompt);
      return type;
    };
    if (!prepared) {
      for (const node of ['node1', 'node2', 'node3'])
        await run(node, `dnf -y install ${name}-server; firewall-cmd --add-service=${server.service}`);
      await run('node1', `mkfs.xfs /dev/sdb; mount /dev/sdb ${datadir}; restorecon -R ${datadir}; ${server.setUp}`);
      expect(await sql('CREATE TABLE t (n int PRIMARY KEY); INSERT INTO t VALUES (100)')).toBe('');
      prepared = simulation.world;
    }
    return { simulation, run, sql, sitDown };
  }

  test('a repeated SELECT sees each change of its table, and calls its functions again', async () => {
    const { sql } = await lab();
    const select = 'SELECT n FROM t ORDER BY n';
    const draw = `SELECT ${server.random} FROM t`;

    expect(await sql(draw)).not.toBe(await sql(draw));
    expect(await sql(`${select}; ${select}`)).toBe('100\n100\n');
    expect(await sql(`BEGIN; UPDATE t SET n = 7; ${select}; ROLLBACK; ${select}`)).toBe('7\n100\n');
    expect(await sql(`DROP TABLE t; ${select}`)).toMatch(/exist/);
    expect(await sql(`CREATE TABLE t (m int); INSERT INTO t VALUES (100); ${select}`)).toMatch(/column/);
  });

  test('under Pacemaker a pulled plug loses the open transaction, and no commit', async () => {
    const { run, sql, sitDown } = await lab();
    await run(
      'node1',
      `set -e; systemctl stop ${name}; umount ${datadir}; pcs host auth -u hacluster -p centos node1 node2
      pcs cluster setup db node1 node2 --start --wait; pcs property set stonith-enabled=false
      pcs resource create disk Filesystem device=/dev/sdb directory=${datadir} fstype=xfs --group g
      pcs resource create server ocf:heartbeat:${server.agent} --group g; pcs resource create vip IPaddr2 ip=${VIP} --group g --wait
      findmnt ${datadir}`,
    );
    const type = await sitDown(VIP);
    await type('INSERT INTO t VALUES (20);\rBEGIN;\rINSERT INTO t\rVALUES (3);\r');
    expect(await type('SELECT sum(n) FROM t;\r')).toContain('123');
    expect(await sql('SELECT sum(n) FROM t', VIP)).toBe('120\n');
    await run('host', 'virsh destroy node1');
    expect(await type('SELECT 1;\r', 60)).toContain(server.again);
    expect(await type('SELECT sum(n) FROM t;\r')).toContain('120');
  });

  test('a commit waits for a disk that is silent, and is made once', async () => {
    const { run, sql, sitDown } = await lab();
    const type = await sitDown();
    await run('host', 'virsh suspend node4; sleep 1');
    expect(await type('UPDATE t SET n = n + 1;\r', 8)).not.toContain(server.prompt);
    await run('host', 'virsh resume node4');
    expect(await type('', 30)).toContain(server.prompt);
    expect(await sql('SELECT n FROM t')).toBe('101\n');
  });

  test('a disk that is lost ends the server, and the commit is not confirmed', async () => {
    const { run, sql } = await lab();
    await run('host', 'virsh destroy node4');
    expect(await sql('INSERT INTO t VALUES (1)')).toMatch(/Lost connection|PANIC/);
    expect(await run('node1', `sleep 30; systemctl is-failed ${name}`)).toBe('failed\n');
  });

  test('on NFS a commit outlasts the power of both machines', async () => {
    const { run, sql } = await lab();
    const share = `mount /dev/sdb /srv; systemctl stop firewalld; systemctl start nfs-server; exportfs -o rw,no_root_squash node1:/srv`;
    await run('node1', `systemctl stop ${name}; umount ${datadir}; dnf -y install nfs-utils`);
    await run('node2', `dnf -y install nfs-utils; ${share}; sleep 100`);
    await run(
      'node1',
      `mount -o context=system_u:object_r:${server.label}:s0 node2:/srv ${datadir} && systemctl start ${name}`,
    );
    expect(await sql('INSERT INTO t VALUES (1)')).toBe('');
    await run('host', 'virsh destroy node1; virsh destroy node2');
    await run('node3', `mount /dev/sdb ${datadir} && systemctl start ${name}`);
    expect(await sql('SELECT sum(n) FROM t', 'node3')).toBe('101\n');
  });

  test('a full disk refuses the rows that need room, and keeps the others', async () => {
    const { run, sql } = await lab();
    await run('node1', `fallocate -l $(df ${datadir} | awk 'END { print $4 }')K ${datadir}/filler`);
    expect(await sql('INSERT INTO t VALUES (1)')).toBe('');

    const rows = Array.from({ length: 500 }, (_, index) => `(${1_000_000 + index})`);
    expect(await sql(`INSERT INTO t VALUES ${rows.join()}`)).toMatch(/is full|No space left/);
    expect(await sql('SELECT sum(n) FROM t')).toBe('101\n');
  });

  test("no transaction writes over another's commit, and ^C gives up only the statement", async () => {
    const { sql, sitDown } = await lab();
    const type = await sitDown();
    await type('BEGIN; UPDATE t SET n = n + 1;\r');
    await sql('UPDATE t SET n = n + 10');
    expect(await type('COMMIT;\r')).toMatch(/Deadlock|could not serialize/);
    await type('DELETE FROM t\r');
    await type('\x03;\r');
    expect(await type(`SELECT ${name === 'mariadb' ? '' : 'pg_'}sleep(500);\r`)).not.toContain(server.prompt);
    expect(await type('\x03')).toContain(server.prompt);
    expect(await type('SELECT n FROM t;\r')).toContain('110');
  });

  test('arithmetic on dates and times is refused, not done with their first digits', async () => {
    const { sql } = await lab();
    await sql("CREATE TABLE d (a date, b date); INSERT INTO d VALUES ('2020-01-03', '2020-01-01')");
    for (const expression of [
      "date '2020-01-03' - date '2020-01-01'",
      'a - b',
      'd.a + 1',
      '1 + a',
      '1 / a',
      'max(a) - min(b)',
      'avg(a)',
      'CASE WHEN a > b THEN a ELSE b END - 1',
      '1 + CASE WHEN a > b THEN CASE 1 WHEN 1 THEN a END END',
      '1 / CASE 1 WHEN 1 THEN a END',
      'max(a) OVER () - min(b) OVER (ORDER BY a)',
      ...(name === 'mariadb' ? [] : ['max(a) FILTER (WHERE a > b) - 1']),
      'current_time * 2',
      `current_time + interval ${name === 'mariadb' ? '1 hour' : "'1 hour'"}`,
    ])
      expect(await sql(`SELECT ${expression} FROM d`), expression).toMatch(/arithmetic on ".+"'? is not simulated/);
  });

  test('decimals have no binary rounding errors', async () => {
    const { sql } = await lab();
    await sql('CREATE TABLE p (x decimal(6,2)); INSERT INTO p VALUES (0.1), (0.2)');
    for (const [query, result] of [
      [`CAST(0.1 + 0.2 AS ${name === 'mariadb' ? 'char(30)' : 'text'})`, '0.3'],
      ["CASE WHEN 0.1 + 0.2 = 0.3 AND 1.1 * 3 = 3.3 AND 0.3 / 0.1 = 3 THEN 'same' END", 'same'],
      ["CASE WHEN 1000.1 - 1000 = 0.1 AND 0.1 + 0.2 - 0.3 = 0 THEN 'same' END", 'same'],
      ['count(*) FROM p WHERE x * 3 = 0.3', '1'],
      ['count(*) FROM p HAVING sum(x) = 0.3', '2'],
      ['count(*) FROM (SELECT x FROM p UNION ALL SELECT -0.3) t HAVING sum(x) = 0', '3'],
      ['count(*) FROM (SELECT 100.1 AS x UNION ALL SELECT -100) t HAVING sum(x) = 0.1', '2'],
      ['count(*) FROM (SELECT 100.1 AS x UNION ALL SELECT -100) t HAVING avg(x) = 0.05', '2'],
      ...[
        'sum(x) OVER () - 0.1',
        'avg(x) OVER (ORDER BY x ROWS BETWEEN 1 PRECEDING AND 1 FOLLOWING) - 0.05',
        'sum(DISTINCT x) - 0.1',
        ...(name === 'mariadb' ? [] : ['sum(x) FILTER (WHERE x <> 0) - 0.1']),
      ].map((error) => [
        `CASE WHEN ${error} = 0 THEN 'same' END FROM (SELECT 100.1 AS x UNION ALL SELECT -100) t`,
        'same',
      ]),
      ['5.5 % 2', '1.5'],
      ['2 - -3 * 4 - 7 % 4 + 1', '12'],
    ])
      expect((await sql(`SELECT ${query}`)).trim().split('\n').at(-1)?.trim(), query).toBe(result);

    expect(await sql('SELECT 12345678901234567.89')).toMatch(/more than 15 digits'? is not simulated/);
  });

  test('arithmetic on numbers keeps its results', async () => {
    const { sql } = await lab();
    await sql('CREATE TABLE f (x float, CHECK (x - 1 > 0)); INSERT INTO f VALUES (5)');
    for (const [query, result] of [
      ['x / 2 FROM f', '2.5'],
      ['sum(x) / 2 FROM f', '2.5'],
      ["n + '1' FROM t", '101'],
      ['DISTINCT -n FROM t WHERE -n BETWEEN -200 AND -1', '-100'],
      ['CASE WHEN n > 0 THEN -n ELSE +n END * CASE n WHEN 100 THEN 2 END FROM t', '-200'],
      ['n - sum(n) OVER () + 1 FROM t', '1'],
      ['x / sum(x * 2) OVER w FROM f WINDOW w AS (ORDER BY x)', '0.5'],
      ['x / CASE WHEN x > 0 THEN (2) ELSE(1) END FROM f', '2.5'],
      ['CASE (n) WHEN 100 THEN 1 END + 1 FROM t', '2'],
      ['* FROM t', '100'],
    ])
      expect(await sql(`SELECT ${query}`), query).toBe(`${result}\n`);
  });

  test('a change that joins tables is refused, and a slip stays a syntax error', async () => {
    const { sql } = await lab();
    const ofMariadb = [
      'UPDATE t JOIN t u ON t.n = u.n SET t.n = 1',
      'UPDATE t, t u SET t.n = 1',
      'DELETE t FROM t JOIN t u ON t.n = u.n',
    ];
    for (const statement of ['DELETE FROM t USING t, t u', ...(name === 'mariadb' ? ofMariadb : [])])
      expect(await sql(statement), statement).toMatch(/with several tables'? is not simulated/);
    for (const slip of ['DELETE * FROM t', 'DELETE t', 'UPDATE t n = 1, n = 2'])
      expect(await sql(slip), slip).toContain('syntax');
    expect(await sql('SELECT n FROM t')).toBe('100\n');
  });

  test("time and randomness are the world's, and endless queries end", async () => {
    const [one, other] = [await lab(), await lab()];
    const query = `SELECT now(), datetime('now'), ${server.random}, random()`;
    const answer = await one.sql(query);
    expect(answer).toMatch(/^2023-05-08 .*2023-05-08 /);
    expect(await other.sql(query)).toBe(answer);
    expect(await other.sql(query)).not.toBe(answer);
    for (const [step, shown] of [
      ['n + 1', 'count(*)'],
      ['n + 1', 'n'],
      ["concat(n, 'x')", 'count(*)'],
    ])
      expect(
        await one.sql(`WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT ${step} FROM c) SELECT ${shown} FROM c`),
      ).toMatch(/interrupted|statement timeout/);
    for (const foreign of ["ATTACH 'x' AS x", 'PRAGMA page_size', "SELECT load_extension('x')"])
      expect(await one.sql(foreign)).toContain('ERROR');
    expect(await one.sql('SELECT n FROM t')).toBe('100\n');
  });
});
