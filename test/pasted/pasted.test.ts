// The samples are written examples of one cluster in several layouts. FUZZ_RUNS sets the length of a longer fuzzing run.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { incidentText } from '../../src/cli/incident/report';
import { contentsOf } from '../../src/incidents/files/contents';
import { openIncident } from '../../src/incidents/incident';
import { describeDrbd } from '../../src/incidents/pasted/drbd';
import { IncidentError } from '../../src/incidents/problems';
import { planOfFiles } from '../../src/incidents/rehearsal/files';
import { validateCib } from '../../src/pacemaker/cib/schema';
import { COURSE } from '../../src/pacemaker/release/course';
import type { Element } from '../../src/world/xml';
import { parseXml } from '../../src/xml/parse';
import { walk } from '../../src/xml/walk';

const sample = (name: string) =>
  readFileSync(new URL(`samples/${name}.txt`, import.meta.url), 'utf8').replaceAll('\r', '');
const [CONFIGURATIONS, STATUSES] = [
  ['crmsh', 'pcs-0.9', 'pcs-0.12'],
  ['status-1.1', 'status-3'],
];
const RUNS = { seed: 1, numRuns: Number(process.env.FUZZ_RUNS ?? 60) };

const given = (text: string) => [
  { path: 'paste', bytes: new TextEncoder().encode(text), time: Date.UTC(2024, 5), isFromArchive: false },
];
const pastedOf = (text: string) => contentsOf(given(text)).pasted;
const cibOf = (text: string) => parseXml(pastedOf(text).cib?.text ?? '');
const reportOf = async (text: string) => (await openIncident(given(text))).story.report.en.replaceAll('\\', '');

/** Each element with its ancestors, without what the layouts put differently. */
function factsOf({ name, attributes: { id, ...rest }, children }: Element, above = ''): string[] {
  if (rest.name === 'promotable') return [];
  const fields = Object.entries(rest).map((pair) => pair.join('=').replace('Master', 'Promoted'));
  const path = `${above}/${[name.replace('master', 'clone'), ...(/^(primitive|rsc_|resource_ref)/.test(name) ? [id] : []), ...fields.sort()].join(' ')}`;
  return [path, ...children.flatMap((child) => factsOf(child, path))].sort();
}

const mailed = (text: string, width: number) =>
  text.replace(new RegExp(`(?=.{${width + 1}})(.{1,${width}}) `, 'g'), '$1\n');

describe('configuration text', () => {
  test.each(CONFIGURATIONS)('%s gives the same valid CIB as the others', (name) => {
    const cib = cibOf(sample(name));
    expect(pastedOf(sample(name))).toMatchObject({ gaps: [], unread: [] });
    expect(validateCib(cib, COURSE)).toEqual([]);
    expect(factsOf(cib)).toEqual(factsOf(cibOf(sample(name === 'crmsh' ? 'pcs-0.9' : 'crmsh'))));
    expect(factsOf(cib).join('\n')).toContain(
      'with-db rsc=site score=INFINITY with-rsc-role=Promoted with-rsc=db-clone',
    );
  });

  test('any quoted value is read back', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...CONFIGURATIONS),
        fc.stringMatching(/^[\w =:;,<>&'()#$/-]{0,40}$/),
        (name, value) => {
          const cib = cibOf(sample(name).replace('"n1 n2"', () => `"${value}"`));
          expect([...walk(cib)].find(({ attributes }) => attributes.name === 'pcmk_host_list')?.attributes.value).toBe(
            value,
          );
        },
      ),
      RUNS,
    );
  });

  test('what is unreadable or undefined is listed, and only explicit settings are reviewed', async () => {
    const text = sample('crmsh').replace('pingd lt 1', 'pingd below 1').replace('prefer site', 'prefer gone');
    expect(pastedOf(text).cib?.text).not.toContain('rsc_location');
    expect(await reportOf(text)).toContain('left out: paste:14-15');
    expect(await reportOf(text)).not.toContain('Configuration review');
    expect(await reportOf(sample('crmsh'))).toContain('Configuration review');
    expect(await reportOf(text.replace('cluster-name=demo', 'stonith-enabled=false'))).toContain(
      'no node is ever fenced',
    );
  });

  test('resources alone say what they lack, and a status supplies the nodes and their modes', async () => {
    const text = `# pcs resource config\n Resource: web (class=systemd type=httpd)\n# crm_mon -1\nNode n2: standby\nOnline: [ n1 ]\n`;
    const { machines, notes, cib } = await planOfFiles(given(text));
    expect(machines.map(({ name }) => name).sort()).toEqual(['n1', 'n2']);
    expect(cib).toContain('name="standby" value="on"');
    expect(notes[0]?.text.en).toContain('fence devices, constraints, cluster properties');
  });

  test.each([
    ['node n1\nprimitive a Dummy\nproperty options: \\\n  have-watchdog=false \\\n  stonith-ena', 3],
    ['node n1\nprimitive a Dummy\nproperty stonith-enabled=', 3],
    ['node n1\nprimitive a Dummy \\\n  params', 2],
    ['node n1\nprimitive a Dummy \\', 2],
    ['Resource: a (class=systemd type=a)\n  Operations:\n    stop: a-st', 3],
  ])('a definition that breaks off is named: %j', (text, line) => {
    expect(pastedOf(text).gaps.at(-1)?.en).toContain(`cut off, so settings may be missing: paste:${line}`);
  });

  test('crmsh’s bundles, empty statements and defaults in XML are read', () => {
    const text = `${sample('crmsh')}primitive inner Dummy
bundle box \\
  podman image=shop \\
  network control-port=3121 port-mapping id=http port=80 \\
  primitive inner \\
  meta priority=1
fencing_topology
xml <meta_attributes id="slow"><nvpair id="long" name="timeout" value="90s"/></meta_attributes>
op_defaults empty:`;
    const facts = factsOf(cibOf(text)).join('\n');
    expect(pastedOf(text)).toMatchObject({ gaps: [], unread: [] });
    expect(facts).toContain('bundle/network control-port=3121/port-mapping port=80');
    expect(facts).toContain('bundle/primitive inner');
    expect(facts).toContain('op_defaults/meta_attributes/nvpair name=timeout value=90s');
  });

  test('it has no date, and only a whole one tells what a fresh start would do', async () => {
    const printed = async (text: string) => incidentText((await openIncident(given(text))).story, null, 'en');
    const whole = await printed(sample('crmsh'));
    expect(whole).toMatch(/started afresh with this configuration\n.*would start/);
    expect(whole + (await reportOf(sample('crmsh')))).not.toMatch(/2024|saved CIB/);
    expect(await printed(sample('crmsh').replace('prefer site', 'prefer gone'))).not.toMatch(
      /would start|No resource or/,
    );
  });

  test('node attributes that rules test and pcs omits are named', async () => {
    const text = sample('pcs-0.12').replace(/^Node Attributes:\n(?: .*\n)*/m, '');
    expect(await reportOf(text)).toContain('node attributes that the text lacks: pingd.');
  });

  test.each(['', '[root@n1 ~]# show\n'])(
    'the outputs that a note asks for settle it, after the prompt %j',
    (prompt) => {
      const config = sample('pcs-0.12').replace(/^Node Attributes:\n(?: .*\n)*/m, '');
      const completed = (values: string) =>
        pastedOf([config, `Node Attributes:\n${values}`, 'Node Utilization:\n n1: cpu=2\n'].join(prompt));
      expect(completed(' n2: standby=on\n').cib?.text).toMatch(/name="cpu" value="2".*name="standby" value="on"/s);
      expect(JSON.stringify(pastedOf(config).caveats)).toContain('pcs node attribute');
      expect(JSON.stringify(completed('').caveats)).not.toContain('pcs node attribute');
      expect(completed('')).toMatchObject({ gaps: [], unread: [] });
    },
  );

  test('one that is cut off says what it has', async () => {
    const report = await reportOf('node n1\nprimitive a systemd:a\nclone all a\nlocation l all 5: n1\nproperty x=1 \\');
    expect(report).toMatch(
      /nodes: n1\..*resources: all \(clone: a \(systemd:a\)\)\..*constraints: location \(all, n1\)/s,
    );
    expect(report).not.toContain('has these fence devices');
  });

  test('a group that lost its indentation is not guessed', () => {
    expect(pastedOf(sample('pcs-0.9').replace(/^ +/gm, '')).gaps[0]?.en).toMatch(/left out: paste:8\b/);
  });
});

describe('status text', () => {
  test.each(STATUSES)('%s tells the state, the failures and the fencing', async (name) => {
    const report = await reportOf(sample(name));
    for (const sentence of [
      /shows web as stopped/,
      /start of web failed on n1.*Port \(80\) isn't free/,
      /monitor of vip timed out on n1/,
      /n2 had to be fenced/,
      /db is promoted on n1/,
      /state of db on n2 is unknown/,
      /Disabled in the configuration: power/,
    ])
      expect(report).toMatch(sentence);
    expect(report).not.toMatch(/running on n2|no resource down|show no fencing|not used/);
  });

  test('of several, the newest gives the state', async () => {
    const later = sample('status-3').replace('10:05:00', '11:00:00').replace('Stopped\n', 'Started n1\n');
    expect(await reportOf(later + sample('status-3'))).toMatch(/vip and web are running on n1.*There are 2 statuses/s);
  });

  test('its own counts show that it was cut off', async () => {
    const head = 'Stack: corosync\n2 nodes and 2 resources configured\nOnline: [ n1 ]\n';
    const cut = `${head}OFFLINE: [ n2 ]\nFull list of resources:\n a (systemd:a): Started n1\n`;
    expect(await reportOf(head)).toContain('Nodes are missing');
    expect(await reportOf(cut)).toContain('Resources may be missing');
    expect(await reportOf(`${cut} b (systemd:b): Started n1\n`)).not.toContain('missing');
  });

  test('lines that ran together are read apart', async () => {
    const report = await reportOf(
      'Stack: corosync\n1 resource configuredOnline: [ n1 ]Full list of resources: a (systemd:a): Started n1Daemon Status:\n',
    );
    expect(report).toMatch(/n1 is online.*a is running on n1\./s);
    expect(report).not.toMatch(/missing|not used/);
  });

  test('lost connectivity is told with its node', async () => {
    const text = 'Online: [ n1 ]\nNode Attributes:\n* Node n1:\n  + pingd : 0 : Connectivity is lost\n';
    expect(await reportOf(text)).toContain('n1: pingd : 0 : Connectivity is lost');
  });

  test('it gives its year to logs, and a dated failure is not called undated', async () => {
    const report = await reportOf(
      "* a start on n1 returned 'error' at Wed Mar  1 09:59:00 2017 after 1s\n\nMar  1 10:00:00 n1 crmd[1]:  notice: Node n2 state is now lost\n",
    );
    expect(report).toContain("--since '2017-03-01");
    expect(report).not.toMatch(/2024|no date/);
  });

  test('a refusal names the lines', async () => {
    await expect(reportOf('$ pcs status\nCluster Summary:\n  * Stack: corosync\n')).rejects.toThrow('paste:2-3');
  });
});

test('quoting, wrapping, prompts and neighbours change nothing', async () => {
  const log = 'Mar  1 10:00:00 n1 pacemaker-controld[1]:  notice: Node n2 state is now lost\n';
  // These say where a status stands, and a prompt is meant to tell its host.
  const places = ['line', 'first', 'host'];
  const listed = (text: string) =>
    JSON.stringify(pastedOf(text).statuses, (key, value) => (places.includes(key) ? undefined : value));
  const layouts = fc.record({
    texts: fc.tuple(fc.constantFrom(...CONFIGURATIONS).map(sample), fc.constantFrom(...STATUSES).map(sample)),
    order: fc.shuffledSubarray([0, 1, 2], { minLength: 3 }),
    prompt: fc.constantFrom('\n', '[root@n1 ~]# show\n', 'n1:~ # show\n', 'root@n1:/etc# show\n'),
    quote: fc.constantFrom('', '> ', '>> '),
    width: fc.constantFrom(70, 72, 76, 78, 500),
  });
  await fc.assert(
    fc.property(layouts, ({ texts, order, prompt, quote, width }) => {
      const text = mailed(order.map((at) => texts[at] ?? log).join(prompt), width).replace(/^/gm, quote);
      expect(factsOf(cibOf(text))).toEqual(factsOf(cibOf(texts[0])));
      expect(listed(text)).toBe(listed(texts[1]));
      expect(contentsOf(given(text)).logs).toHaveLength(1);
    }),
    RUNS,
  );
});

test('a password in configuration text is masked everywhere', async () => {
  const files = given(sample('pcs-0.9') + sample('status-3').replace('Port (80)', 'Tulip4Harbor9'));
  expect(JSON.stringify([(await openIncident(files)).story, await planOfFiles(files)])).not.toContain('Tulip4');
});

describe('the status of DRBD', () => {
  const sentencesOf = (text: string) => contentsOf(given(text)).drbd.map((state) => describeDrbd(state).en);

  test('a healthy first volume does not hide the state of the second', () => {
    const text =
      '[root@db1 ~]# drbdadm status\ndata role:Primary\n  volume:0 disk:UpToDate\n  volume:1 disk:Diskless\n';
    expect(sentencesOf(text)).toEqual(['db1: data is Primary, and its disks are UpToDate, Diskless.']);
  });

  test.each([
    ['data role:Primary\n  disk:UpToDate\n  db2 role:Secondary\n    peer-disk:Diskless', 'Diskless'],
    [
      'data role:Primary\n  disk:UpToDate\n  peer role:Secondary\n    replication:SyncSource peer-disk:Inconsistent done:4.20',
      'Inconsistent',
    ],
    [
      'data role:Primary\nvolume:0 disk:UpToDate\nvolume:1 disk:UpToDate\ndb2 role:Secondary\nvolume:0 peer-disk:UpToDate\nvolume:1 peer-disk:Outdated',
      'UpToDate, Outdated',
    ],
  ])('the disk of the peer is reported: %j', (status, disks) => {
    expect(sentencesOf(`[root@db1 ~]# drbdadm status\n${status}\n`)).toEqual([
      `db1: data is Primary, and its disk is UpToDate. Connection: Connected. Peer disk: ${disks}.`,
    ]);
  });

  test.each([
    ['cs:Connected ro:Primary/Secondary ds:UpToDate/Diskless', 'Connection: Connected. Peer disk: Diskless.'],
    ['cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown', 'Connection: StandAlone.'],
  ])('/proc/drbd with %s names the disk of the peer if it is known', (fields, ending) => {
    expect(sentencesOf(`[root@db1 ~]# cat /proc/drbd\n 0: ${fields} C r-----\n`)).toEqual([
      `db1: drbd0 is Primary, and its disk is UpToDate. ${ending}`,
    ]);
  });

  test('what ssh printed is not the state of the host in the prompt', () => {
    const text = '[root@db1 ~]# ssh db2 drbdadm status\ndata role:Secondary\n  disk:Outdated\n';
    expect(sentencesOf(text)).toEqual(['data is Secondary, and its disk is Outdated.']);
  });
});

test('damaged text is read, or refused by its lines', async () => {
  const samples = [...CONFIGURATIONS, ...STATUSES].map(sample);
  const pieces = fc.constantFrom(...samples.join('').split(/(?<=\s)/), ...'"\'()[]{}\\\n=:<\0', '__proto__', '');
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(60), pieces, fc.constantFrom(1, 1, 1, 300)), { maxLength: 8 });
  await fc.assert(
    fc.property(fc.shuffledSubarray(samples, { minLength: 1, maxLength: 2 }), edits, async (texts, changes) => {
      const text = changes.reduce(
        (all, [at, cut, piece, times]) =>
          all.slice(0, at % all.length) + piece.repeat(times) + all.slice((at % all.length) + cut),
        texts.join(''),
      );
      const outcome = await reportOf(text).catch((error: unknown) => error);
      if (outcome instanceof IncidentError) expect(outcome.message).toMatch(/paste:\d/);
      else expect(outcome).not.toMatch(/internal error|not well-formed|undefined|NaN/);
    }),
    RUNS,
  );
});
