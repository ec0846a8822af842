import { describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { readCommandLine } from '../../../src/shell/bash/command-line';

const catalogue = labCatalogue();
const labs = (await Promise.all(catalogue.labs.map(({ id }) => catalogue.lab(id)))).filter(({ hasHints }) => hasHints);

/** Names that belong to the software, which a student knows from the course or looks up. */
const VOCABULARY = new Set(
  `b in on all mount yes size start update exists ssh StrictHostKeyChecking curl umount /mnt /mnt/1002.txt /dev/disk/by-path systemd
  iscsi-initiator-utils nfs-utils corosync-qnetd corosync-qdevice haclient server-status SetHandler datadir /wp/html/wp-config.php
  resource property stonith order meta dr ocf heartbeat pacemaker INFINITY resource-stickiness no-quorum-policy stonith-enabled stonith-watchdog-timeout
  auto_tie_breaker last_man_standing IPaddr2 ip LVM-activate vgname Filesystem directory lvmlockd controld lock_dlm freeze
  nfsserver nfs_shared_infodir exportfs nfsnotify bind-address priority priority-fencing-delay xpath mysqld_db_t
  drbd_resource fencing fence-peer unfence-peer wait_for_all SBD_DELAY_START fence_sbd host_list crm_resource
  algorithm password echo pcs nmcli ipv4.addresses id for do done stop iscsiadm connection.autoconnect
  iSCSITarget iSCSILogicalUnit allowed_initiators Promoted promote m o virsh create config true quorum logfile
  op devices user /etc/corosync/corosync.conf apache httpd mysql booth-site ticket linbit drbd drbdadm fstype cat f address host
  grep su psql sleep systemctl pg_isready pg_ctl pg_reload_conf synchronous_commit rep_mode sync SELECT INSERT INTO VALUES FROM Atc c D U`.split(
    /\s+/,
  ),
);

/** Values that prose spells otherwise than a command does. */
const IN_PROSE = new Map([
  ['xfs', 'XFS'],
  ['4096', '4 GiB'],
]);

const wordsOf = (text: string) => new Set(text.match(/[\w/@][\w./@-]*[\w]|\w/g));

const commandsOf = ({ solutions }: Lab) =>
  solutions.flatMap(({ steps }) => steps.flatMap(({ command }) => readCommandLine(command).commands));

const valuesIn = (data: unknown): string[] =>
  typeof data === 'string' ? [data] : Object.values(data ?? {}).flatMap(valuesIn);

/** What the solution types and a check looks for: a student who chose anything else would fail. */
function demandedValues(lab: Lab): string[] {
  const literals = lab.goals.flatMap(({ checks }) =>
    checks.flatMap(({ expression, probe, behaviour }) => [
      expression ?? '',
      probe?.run.replace(/^\s*#.*/gm, '') ?? '',
      probe?.shows ?? '',
      // A puzzle's text explains the win, and checks nothing.
      ...valuesIn(behaviour?.brokenBy?.faults ?? behaviour),
    ]),
  );
  // Expressions name volume groups and volumes as fields.
  const checked = wordsOf(literals.join(' ').replace(/\.(vgs|lvs)\./g, ' '));
  // The answer to a question is for the student to find, and faults are chosen from a menu.
  const steps = lab.solutions[0]!.steps.filter(
    ({ machine, command }) => machine !== 'fault' && !command.startsWith('lab answer '),
  );
  const typed = wordsOf(steps.map(({ command }) => command).join(' '));
  return [...typed].filter(
    (word) => checked.has(word) && !VOCABULARY.has(word) && !/^(node\d(\.example\.com)?|\d)$/.test(word),
  );
}

describe.each(labs.map((lab) => [lab.id, lab] as const))('the challenge text of %s', (_, lab) => {
  test.each(['ko', 'en'] as const)('has every value that the goals demand, and no command (%s)', (language) => {
    expect(Object.keys(lab.files)).toContain(`challenge.${language}.md`);
    // With the values of its variables, as the solution has them.
    const text = lab.challenge![language];
    expect(text).toMatch(/^## /m);
    const missing = demandedValues(lab).filter((value) => !text.includes(IN_PROSE.get(value) ?? value));
    expect(missing, missing.join(' ')).toEqual([]);
    const code = text.split('`').filter((_, at) => at % 2 === 1);
    const programs = new Set(['pcs', ...commandsOf(lab).map(([name]) => name!.text)]);
    expect(code.filter((span) => span.includes(' ') && programs.has(span.split(' ')[0]!))).toEqual([]);
    expect(text).not.toMatch(/```|\bpcs [a-z]|--[a-z]|\w=\w/);
  });

  test('names the same addresses, paths and ids in both languages', () => {
    const named = (text: string) => new Set(text.match(/`[^`]+`|\d+(\.\d+){3}/g));
    expect(named(lab.challenge!.ko)).toEqual(named(lab.challenge!.en));
  });
});

test('demanded values include addresses, ids, paths and passwords', () => {
  const demanded = (id: string) => demandedValues(labs.find((lab) => lab.id === id)!);
  expect(demanded('lvm')).toEqual(
    expect.arrayContaining(['ha_lvm_vg_sdc', 'ha_lvm_lv_sdc', 'ha_sdc_group', '/ha_sdc']),
  );
  expect(demanded('acl')).toEqual(expect.arrayContaining(['cluster-monitor', 'readworld']));
  expect(demanded('apache')).toEqual(expect.arrayContaining(['192.168.90.254', 'ApACHE']));
});

test.each([
  ['broken-fence', /changed|wrong|fence device `|바꾸|펜스 에이전트|fence_virsh/],
  ['torn-disk', /split brain|disabled|lost\+found|스플릿 브레인|꺼 두/],
])('the challenge text of %s does not tell the cause', (id, cause) => {
  const { text, challenge } = labs.find((lab) => lab.id === id)!;
  for (const language of ['ko', 'en'] as const) {
    expect(text[language]).toMatch(cause);
    expect(challenge![language]).not.toMatch(cause);
  }
});
