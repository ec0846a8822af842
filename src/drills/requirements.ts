import type { CheckFile, GoalFile, TrialFile } from '../lab/format/schema';
import { NO_CLUSTER } from '../lab/puzzles/sound-changes';
import { allApprovedChanges } from './approved-changes';
import { BASES, type Base, PSQL } from './bases';
import { type Drill, inCureOrder, isAcute } from './drill';
import type { Site } from './site';
import { fill, stepsOf } from './steps';

/**
 * The goals and the exam. Their texts give no cause away, and they check behaviour, so any sound repair passes. `{{name}}` is
 * filled in afterwards.
 */

/** Students may swap a server's agent for its unit, or the other way round. */
const SERVERS = {
  http: "(resources('apache') + resources('systemd:httpd') + resources('service:httpd'))",
  nfs: "(resources('nfsserver') + resources('systemd:nfs-server'))",
  sql: "resources('pgsql')",
};
const GUESTS = "resources('VirtualDomain')";
export const ADDRESS = 'IPaddr2 ip={{address}}';

const NOT_WELL = {
  ko: '서비스는 응답하지만 클러스터가 정상 상태가 아닙니다.',
  en: "The service answers, but the cluster isn't in full working order.",
};

/** An incident can leave a node in standby, and repairing the cause doesn't bring that back. */
const NODE_SET_ASIDE = {
  ko: '서비스는 응답하지만 스탠바이나 유지보수 상태인 노드가 남아 있습니다. `pcs status`에서 찾아 정상으로 되돌리십시오.',
  en: 'The service answers, but a node is still in standby or maintenance. Find it in `pcs status`, and put it back in service.',
};

const PROBES = {
  nfs: 'd=$(mktemp -d) && mount -o soft,retry=0 {{address}}:/ $d && grep {{record}} $d/records.txt && touch $d/.check',
  sql: `${PSQL} -c "INSERT INTO records VALUES ('check')" && ${PSQL} -c 'SELECT * FROM records' | grep {{record}}`,
};

export const served = ({ protocol }: Base): Pick<CheckFile, 'servedAt' | 'probe'> =>
  protocol === 'http'
    ? { servedAt: { address: 'http://{{address}}/records.txt', from: '{{client}}', shows: '{{record}}' } }
    : {
        probe: {
          machine: '{{client}}',
          run: PROBES[protocol],
          limit: 120,
        },
      };

export const forAll = ({ nodes }: Site, condition: (node: string) => string, operator = '&&') =>
  nodes.toSorted().map(condition).join(` ${operator} `);

export const allOnline = (site: Site) =>
  forAll(site, (node) => `size(machines.${node}.cluster.online) == ${site.nodes.length}`);

const RESOURCE_GONE = { ko: '서비스의 리소스가 없어졌습니다.', en: 'A resource of the service is gone.' };
const DATA_GONE = { ko: '서비스의 데이터가 없어졌습니다.', en: "The service's data is gone." };

const GUEST_KEPT: CheckFile[] = [
  { holds: `${NO_CLUSTER} || size(${GUESTS}) > 0`, otherwise: RESOURCE_GONE },
  {
    holds: "!machines.exists(m, machines[m].guests.exists(g, machines[m].guests[g] in ['failed', 'unbootable']))",
    otherwise: DATA_GONE,
  },
];

function serverKept(base: Base, site: Site): CheckFile[] {
  const servers = SERVERS[base.protocol];
  const records = '{{directory}}/records.txt';
  // PostgreSQL keeps the first database that is created under this number.
  const dataOn = (node: string) =>
    base.protocol === 'sql' ? `files('${node}', '{{directory}}/base/16384')` : `file('${node}', '${records}')`;
  return [
    {
      holds: `${NO_CLUSTER} || (size(${servers}) > 0 && size(resources('IPaddr2')) > 0)`,
      otherwise: RESOURCE_GONE,
    },
    {
      holds:
        base.storage === 'local'
          ? forAll(site, (node) => `${dataOn(node)}.contains('{{record}}')`, '||')
          : `!${servers}.exists(r, r.machines.exists(m, !file(m, '${records}').contains('{{record}}')))`,
      otherwise: DATA_GONE,
    },
  ];
}

/** The condition that the server runs once, where its address is. */
function placement(base: Base): string {
  if (base.isGuest) return `${GUESTS}.exists(r, size(r.machines) == 1)`;
  return base.protocol === 'sql'
    ? `runs('pgsql') == runs('${ADDRESS}')`
    : `${SERVERS[base.protocol]}.exists(r, r.machines == resource('${ADDRESS}').machines && size(r.machines) == 1)`;
}

/** They earn no points. Unless the drill is acute, they are met at the start, and only the exam shows what is wrong. */
export function goalsOf(drill: Drill, site: Site): GoalFile[] {
  const base: Base = BASES[drill.base];
  const cluster = 'machines.{{a}}.cluster';
  const health = [
    placement(base),
    `${cluster}.resources.all(id, ${cluster}.resources[id].managed)`,
    ...(base.health ? [base.health] : []),
    ...drill.causes.flatMap(({ resources = [] }) =>
      resources.map((selector) => `resources('${selector}').exists(r, size(r.machines) > 0)`),
    ),
  ];
  const isJoining = (node: string) =>
    `machines.${node}.booting || (size(machines.${node}.cluster.members) > size(machines.${node}.cluster.online))`;
  return [
    {
      id: 'service',
      ...(isAcute(drill) ? { weight: 0 } : { guard: true }),
      latent: true,
      text: {
        ko: '서비스가 클러스터의 관리 아래 실행되고, 모든 노드가 정상입니다.',
        en: 'The cluster runs the service, and every node is in working order.',
      },
      // A cluster that can't fence a node is never idle.
      settling: `(!idle && ${allOnline(site)}) || ${forAll(site, isJoining, '||')}`,
      checks: [
        { ...served(base), otherwise: { ko: '서비스를 이용할 수 없습니다.', en: 'The service is unavailable.' } },
        { holds: allOnline(site), otherwise: NOT_WELL },
        { holds: `size(${cluster}.standby + ${cluster}.maintenance) == 0`, otherwise: NODE_SET_ASIDE },
        ...health.map((holds) => ({ holds, otherwise: NOT_WELL })),
      ],
    },
    {
      id: 'keep',
      guard: true,
      text: { ko: '서비스의 리소스와 데이터를 보존합니다.', en: "The service's resources and data are kept." },
      checks: base.isGuest ? GUEST_KEPT : serverKept(base, site),
    },
    ...approvedGoals(drill, site),
  ];
}

export function approvedGoals(drill: Drill, site: Site): GoalFile[] {
  const checks = allApprovedChanges(drill, site).map(({ holds, text }) => ({
    holds,
    otherwise: { ko: `다음 설정이 유지되지 않았습니다. ${text.ko}`, en: `This is no longer so: ${text.en}` },
  }));
  const text = { ko: '본문에 적힌 승인된 설정을 유지합니다.', en: 'The approved settings are kept.' };

  return checks.length > 0 ? [{ id: 'approved', guard: true, text, checks }] : [];
}

export function causeTitle({ hasIncident }: Drill, at: number): TrialFile['title'] {
  const number = hasIncident ? at : at + 1;
  return number === 0
    ? { ko: '장애의 원인을 고쳤습니다.', en: 'The cause of the incident is repaired.' }
    : { ko: `${number}번째 숨은 원인을 고쳤습니다.`, en: `Hidden cause ${number} is repaired.` };
}

/** The stress test loses only the present primary, so it never sees how the standby would commit. */
const eitherPrimary = ({ nodes }: Site): TrialFile => ({
  id: 'either-primary',
  title: { ko: '어느 노드든 프라이머리를 맡을 수 있습니다.', en: 'Either node is fit to be the primary.' },
  weight: 0,
  do: [{ wait: 1 }],
  expect: nodes.toSorted().map((machine) => ({
    within: 5,
    probe: {
      machine,
      run: `su - postgres -c "pg_ctl -s reload; psql app -Atc 'SHOW synchronous_commit'" | grep -vxE 'off|local'`,
    },
    text: {
      ko: `${machine}에서 완료한 트랜잭션은 페일오버 뒤에도 남습니다.`,
      en: `Transactions that ${machine} confirms would survive a failover.`,
    },
  })),
});

/**
 * The cluster must be no worse than the healthy one. Of several causes, each earns its point if that is so in a copy where the
 * others have been cured for the student.
 */
export function examOf(drill: Drill, site: Site): TrialFile[] {
  const { causes } = drill;
  const whole: TrialFile = {
    id: 'repair',
    title: {
      ko: '클러스터가 문제가 생기기 전만큼 견고합니다.',
      en: 'The cluster is as sound as before the trouble began.',
    },
    weight: causes.length === 1 ? 1 : 0,
    noWorse: { strict: true },
    expect: [],
  };
  const ofBase = BASES[drill.base].protocol === 'sql' ? [eitherPrimary(site)] : [];
  if (causes.length === 1) return [whole, ...ofBase];
  const each = causes.map((cause, at): TrialFile => {
    const after = inCureOrder(drill)
      .flatMap((other) => (other === cause ? [] : other.cure))
      .flatMap((cure) =>
        stepsOf(cure.type, site).map((step) => ({ when: fill(cure.while, site, step.machine), ...step })),
      );
    return {
      id: `cause-${at + 1}`,
      title: causeTitle(drill, at),
      weight: 1,
      noWorse: { after, strict: true },
      expect: [],
    };
  });
  return [whole, ...each, ...ofBase];
}
