import { describe, expect, it } from 'vitest';
import type { Cluster } from '../model/cluster';
import type { Step } from '../model/constraints';
import type { Resource } from '../model/resource';
import { dummy, type TestCluster, testCib } from '../testcib';
import { readCluster } from '.';

const NOW = Date.UTC(2024, 2, 1, 12);
const read = (cluster: TestCluster): Cluster => readCluster(testCib(cluster), NOW);

describe('constraints become pairs', () => {
  const resources = ['a', 'b', 'c', 'd'].map((id) => dummy(id)).join('');
  const set = (ids: string, attributes = ''): string =>
    `<resource_set id="s-${ids}" ${attributes}>${[...ids].map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set>`;
  const colocations = (score: string, sets: string) =>
    read({ resources, constraints: `<rsc_colocation id="x" score="${score}">${sets}</rsc_colocation>` })
      .constraints.colocations.map(({ dependent, primary }) => `${dependent.id} with ${primary.id}`)
      .sort();
  const text = (steps: Step | readonly Step[]) =>
    [steps]
      .flat()
      .map(({ resource, task }) => `${task} ${resource.id}`)
      .join('|');
  const orderings = (constraints: string) =>
    read({ resources, constraints })
      .constraints.orderings.map(({ first, next }) => `${text(first)} < ${text(next)}`)
      .sort();

  it('members of a colocated set follow the one before them, and a set follows the one after it', () => {
    expect(colocations('INFINITY', set('ab') + set('cd'))).toEqual(['a with d', 'b with a', 'd with c']);
  });

  it('members that are kept apart are all kept from each other', () => {
    expect(colocations('-INFINITY', set('abc'))).toEqual(['b with a', 'c with a', 'c with b']);
  });

  it('a symmetrical ordering also orders the opposite actions', () => {
    expect(orderings('<rsc_order id="x" first="a" first-action="promote" then="b" then-action="start"/>')).toEqual([
      'promote a < start b',
      'stop b < demote a',
    ]);
  });

  it('require-all=false waits for any member', () => {
    const sets = set('ab', 'sequential="false" require-all="false"') + set('c');
    expect(orderings(`<rsc_order id="x" symmetrical="false">${sets}</rsc_order>`)).toEqual([
      'start a|start b < start c',
    ]);
  });

  it('a pattern reaches each resource that it matches, with the submatch in its rule', () => {
    const rule =
      '<rule id="r" score-attribute="likes-%1"><expression id="e" attribute="likes-%1" operation="defined"/></rule>';
    const { constraints } = read({
      resources,
      constraints: `<rsc_location id="x" rsc-pattern="^([ab])$">${rule}</rsc_location>`,
      attributes: { node2: { 'likes-a': '5' }, node3: { 'likes-b': '7' } },
    });
    const scores = constraints.locations.flatMap(({ resource, scores }) =>
      [...scores].map(([node, score]) => `${resource.id} ${node.name} ${score}`),
    );
    expect(scores).toEqual(['a node2 5', 'b node3 7']);
  });

  it('one that names nothing known is left out, with an error', () => {
    const cluster = read({ resources, constraints: '<rsc_colocation id="x" rsc="a" with-rsc="z" score="10"/>' });
    expect(cluster.constraints.colocations).toEqual([]);
    expect(cluster.findings).toMatchObject([
      { level: 'error', message: "Ignoring constraint 'x' because 'z' is not a valid resource or tag" },
    ]);
  });
});

describe('implied resources', () => {
  it('a bundle stands for an address, a container, a connection and an instance in each replica', () => {
    const cluster = read({
      resources: `<bundle id="web"><podman image="web:1" replicas="2"/>
        <network ip-range-start="192.168.1.254"><port-mapping id="p" port="80"/></network>
        <storage><storage-mapping id="s" source-dir-root="/srv" target-dir="/data"/></storage>${dummy('httpd')}</bundle>`,
    });
    expect(cluster.resource('web')?.children.map(({ id }) => id)).toEqual([
      'web-ip-192.168.1.254',
      'web-podman-0',
      'web-0',
      'web-ip-192.168.2.1',
      'web-podman-1',
      'web-1',
      'web-clone',
    ]);
    expect(cluster.node('web-1')).toMatchObject({ kind: 'guest', connection: { container: { id: 'web-podman-1' } } });
    expect(cluster.parameters(cluster.resource('web-podman-0') as Resource, null).get('run_opts')).toBe(
      ' -h web-0 -e PCMK_stderr=1 -e PCMK_remote_port=3121 -v /srv/web-0:/data -v /etc/pacemaker/authkey:/etc/pacemaker/authkey -v /var/log/pacemaker/bundles/web-0:/var/log -p 192.168.1.254:80:80 -p 192.168.1.254:3121:3121  --add-host=web-0:192.168.1.254 --add-host=web-1:192.168.2.1',
    );
  });

  it('remote-node adds a guest, which a clone counts among its nodes', () => {
    const cluster = read({
      resources: `<clone id="c">${dummy('a')}</clone>${dummy('vm', { 'remote-node': 'guest' })}`,
    });
    expect(cluster.node('guest')?.connection?.container?.id).toBe('vm');
    expect(cluster.instancesOf('a')).toHaveLength(4);
  });
});

describe('operations', () => {
  it('a probe has the timeout of the most frequent monitor, other operations the default', () => {
    const ops =
      '<op id="m1" name="monitor" interval="60" timeout="50"/><op id="m2" name="monitor" interval="10" timeout="40"/>';
    const cluster = read({ resources: dummy('a', {}, `<operations>${ops}</operations>`) });
    const timeout = (task: string) => cluster.operation(cluster.resource('a') as Resource, task, 0, null).timeoutMs;
    expect([timeout('monitor'), timeout('start')]).toEqual([40_000, 20_000]);
  });
});
