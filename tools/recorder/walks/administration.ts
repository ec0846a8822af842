// The commands that an administrator may type next.
import { full } from '../../../test/conformance/walks/outcome';
import { type Choice, type History, isCloned, outerId, type Resource, type Situation } from './situation';

const KINDS = ['dummy', 'dummy', 'dummy', 'address', 'address', 'clone', 'promotable'] as const;
const PROPERTIES = [
  'no-quorum-policy=freeze',
  'no-quorum-policy=demote',
  'stonith-action=off',
  'shutdown-lock=true',
  'placement-strategy=balanced',
];
const DEFAULTS = ['resource-stickiness=100', 'resource-stickiness=1', 'migration-threshold=1'];
const META = [
  'migration-threshold=1',
  'migration-threshold=2',
  'resource-stickiness=INFINITY',
  'priority=10',
  'critical=false',
];
const ROUGH_META = ['multiple-active=block', 'multiple-active=stop_only', 'requires=quorum', 'maintenance=true'];

export function creation(history: History, node: string): Choice {
  const { dice, isRough, count, resources } = history;
  const opensRoughWalk = isRough && count === 1;
  const kind = opensRoughWalk ? 'promotable' : dice.pick(KINDS);
  const resource: Resource = { id: `${kind}${count}`, kind, address: `192.168.90.${200 + count}` };
  if (!isCloned(resource)) resource.group = dice.maybe(50, 'ga', 'ga', 'gb');

  const policies = kind === 'promotable' ? ['demote', 'fence'] : ['fence', 'standby', 'block', 'stop', 'ignore'];
  const onFail = dice.chance(isRough ? 60 : 30) ? ` on-fail=${dice.pick(policies)}` : '';
  const monitor = `op monitor interval=5s${onFail}`;
  const definitions = {
    dummy: `ocf:heartbeat:Dummy ${monitor}`,
    address: `ocf:heartbeat:IPaddr2 ip=${resource.address} cidr_netmask=24 ${monitor}`,
    clone: `ocf:heartbeat:Dummy ${monitor} ${dice.pick(['clone', 'clone interleave=true', 'clone clone-max=2'])}`,
    promotable: `ocf:pacemaker:Stateful op monitor interval=4s role=Promoted${onFail} monitor interval=5s role=Unpromoted promotable`,
  };

  let cmd = `pcs resource create ${resource.id} ${definitions[kind]}`;
  if (resource.group) cmd += ` --group ${resource.group}`;
  if (opensRoughWalk) {
    // Without a preference, chance would decide which instance is promoted.
    const prefer = `pcs constraint location ${outerId(resource)} prefers ${full('node2')}=20 ${full('node3')}=10`;
    cmd += ` --disabled && ${prefer} && pcs resource enable ${outerId(resource)}`;
  }
  return {
    weight: resources.length < 7 ? 6 : 0,
    step: { kind: 'create', node, cmd },
    remember: () => resources.push(resource),
  };
}

export function administration(situation: Situation): Choice[] {
  const rough = situation.history.isRough ? roughChanges(situation) : [];
  return [
    ...structure(situation),
    ...constraints(situation),
    ...operations(situation),
    ...settings(situation),
    ...rough,
  ];
}

function structure({ history, dice, terminal, resource, typed }: Situation): Choice[] {
  const { resources, undo } = history;
  const group = dice.pick(['ga', 'gb']);
  return [
    creation(history, terminal),
    {
      ...typed(resources.length > 3 ? 1 : 0, 'delete', `pcs resource delete ${resource.id}`),
      remember: () => resources.splice(resources.indexOf(resource), 1),
    },
    {
      ...typed(isCloned(resource) ? 0 : 2, 'group', `pcs resource group add ${group} ${resource.id}`),
      remember: () => Object.assign(resource, { group }),
    },
    ...undo.map((cmd, index) => ({
      ...typed(Math.min(4, 12 / undo.length), 'undo', cmd),
      remember: () => undo.splice(index, 1),
    })),
  ];
}

function constraints({ history, dice, resource, outer, host, typed }: Situation): Choice[] {
  const id = `k${history.count}`;
  const constraint = (weight: number, words: string) =>
    typed(weight, 'constraint', `pcs constraint ${words}`, `pcs constraint delete ${id}`);
  const location = constraint(4, `location add ${id} ${outer} ${host} ${dice.pick(['50', '200', 'INFINITY'])}`);
  const other = dice.shuffled(history.resources).find((each) => outerId(each) !== outer);
  if (!other) return [location];

  const withRole = (each: Resource) => (each.kind === 'promotable' ? `Promoted ${outerId(each)}` : outerId(each));
  const score = dice.pick(['INFINITY', 'INFINITY', '100', '-INFINITY']);
  const action = resource.kind === 'promotable' ? 'promote' : 'start';
  return [
    location,
    constraint(5, `colocation add ${withRole(resource)} with ${withRole(other)} ${score} id=${id}`),
    constraint(4, `order ${action} ${outer} then start ${outerId(other)} id=${id}`),
  ];
}

function operations({ dice, resource, outer, target, host, runsOn, hasFailures, typed }: Situation): Choice[] {
  const role = resource.kind === 'promotable' ? ' --promoted' : '';
  const move = `pcs resource ${dice.pick(['move', 'move-with-constraint'])} ${outer} ${host}${role}`;
  const cleanup = dice.pick(['cleanup', `cleanup ${target}`, `refresh ${target}`]);
  return [
    typed(4, 'standby', `pcs node standby ${host}`, `pcs node unstandby ${host}`),
    typed(2, 'maintenance', `pcs node maintenance ${host}`, `pcs node unmaintenance ${host}`),
    typed(2, 'maintenance', `pcs resource unmanage ${target}`, `pcs resource manage ${target}`),
    typed(2, 'disable', `pcs resource disable ${target}`, `pcs resource enable ${target}`),
    typed(resource.kind === 'clone' ? 0 : 5, 'move', move, `pcs resource clear ${outer}`),
    typed(3, 'move', `pcs resource ban ${outer} ${runsOn ? full(runsOn) : host}`, `pcs resource clear ${outer}`),
    typed(hasFailures ? 6 : 1, 'cleanup', `pcs resource ${cleanup}`),
  ];
}

function settings({ history, dice, target, typed }: Situation): Choice[] {
  const toggle = (weight: number, kind: string, name: string, value: boolean) =>
    typed(weight, kind, `pcs property set ${name}=${value}`, `pcs property set ${name}=${!value}`);
  return [
    toggle(2, 'maintenance', 'maintenance-mode', true),
    toggle(0.5, 'property', 'symmetric-cluster', false),
    toggle(0.5, 'property', 'stop-all-resources', true),
    typed(3, 'property', `pcs property set ${dice.pick(PROPERTIES)}`),
    typed(2, 'property', `pcs resource defaults update ${dice.pick(DEFAULTS)}`),
    typed(3, 'property', `pcs resource meta ${target} ${dice.pick(META)}`),
    typed(history.isRough ? 8 : 2, 'enable', 'pcs cluster enable --all'),
  ];
}

function roughChanges({ dice, resource, outer, target, typed }: Situation): Choice[] {
  const { id, kind, group } = resource;
  const update = `pcs resource update ${id}`;
  return [
    typed(8, 'fence device', 'pcs stonith disable fence', 'pcs stonith enable fence'),
    typed(10, 'restart', `pcs resource restart ${target} --wait=30`),
    typed(6, 'property', `pcs resource meta ${outer} ${dice.pick(ROUGH_META)}`),
    typed(kind === 'address' ? 20 : 0, 'update', `${update} nic=eth7`, `${update} nic=`),
    typed(kind === 'dummy' ? 16 : 0, 'update', `${update} state=/missing/${id}`, `${update} state=`),
    {
      ...typed(kind === 'dummy' && !group ? 12 : 0, 'clone', `pcs resource clone ${id}`),
      remember: () => Object.assign(resource, { kind: 'clone' }),
    },
    {
      ...typed(kind === 'clone' ? 12 : 0, 'clone', `pcs resource unclone ${id}`),
      remember: () => Object.assign(resource, { kind: 'dummy' }),
    },
  ];
}
