import { describe, expect, it } from 'vitest';
import { explainResource } from '../../pacemaker/explain/index';
import { dummy, ran, type TestCluster, testCib } from '../../pacemaker/scheduler/testcib';
import { whyMessages } from './messages';
import { describePlacement, failCountText } from './sentence';

const { en, ko } = whyMessages;

const NOW = Date.UTC(2024, 2, 1, 12);

function explain(cluster: TestCluster, id = 'vip') {
  const explanation = explainResource(testCib(cluster), NOW, id);
  if (!explanation) throw new Error(`there is no ${id}`);
  const [english, korean] = [describePlacement(explanation, en), describePlacement(explanation, ko)];
  return {
    en: english.sentence,
    ko: korean.sentence,
    command: english.remedy?.command ?? null,
    look: english.remedy?.look,
  };
}

const here = { node1: ran('vip', 'start') };
const vip = dummy('vip');
const location = (id: string, node: string, score: string) =>
  `<rsc_location id="${id}" rsc="vip" node="${node}" score="${score}"/>`;
const together = '<rsc_colocation id="c" rsc="vip" with-rsc="web" score="INFINITY"/>';
const failed = { 'fail-count-vip#start_0': 'INFINITY' };
const standby = { standby: 'on' };

describe('the explanation says', () => {
  it('that a fresh resource may be anywhere', () => {
    expect(explain({ resources: vip }).en).toBe(
      'vip will start on node1 because the scores are tied, and a tie goes to the node with the fewest resources, then to the first by name.',
    );
  });

  it('which constraint prefers the node', () => {
    const cluster = {
      resources: vip,
      history: { node2: ran('vip', 'start') },
      constraints: location('l', 'node2', '50'),
    };
    expect(explain(cluster).en).toBe('vip runs on node2 because the constraint l prefers that node (+50).');
    expect(explain(cluster).ko).toBe(
      'vip 리소스는 node2에서 실행 중입니다. l 제약 조건이 이 노드를 선호하기 때문입니다(+50).',
    );
  });

  it('that a ban by hand moves it, and how to lift that', () => {
    const cluster = {
      resources: vip,
      history: here,
      constraints: location('cli-ban-vip-on-node1', 'node1', '-INFINITY'),
    };
    expect(explain(cluster).en).toBe(
      'vip will move from node1 to node2 because the scores are tied, and a tie goes to the node with the fewest resources, then to the first by name. node1 is banned by cli-ban-vip-on-node1.',
    );
    expect(explain(cluster).command).toBe('pcs resource clear vip');
  });

  it('that a ban of a whole group is lifted of the group', () => {
    const summary = explain(
      {
        resources: `<group id="g">${dummy('a')}${dummy('b')}</group>`,
        history: { node1: ran('a', 'start') + ran('b', 'start') },
        constraints: '<rsc_location id="cli-ban-g-on-node1" rsc="g" node="node1" score="-INFINITY"/>',
      },
      'g',
    );
    expect(summary.command).toBe('pcs resource clear g');
  });

  it('that the preferred node is unavailable', () => {
    const cluster: TestCluster = {
      resources: vip,
      history: here,
      constraints: location('l', 'node3', '50'),
      attributes: { node3: standby },
    };
    expect(explain(cluster).en).toBe(
      'vip runs on node1 because it already runs there and no other node scores higher. A node with a higher score is unavailable: node3 is in standby.',
    );
  });

  it('which resource it is colocated with', () => {
    const resources = dummy('web') + vip;
    expect(explain({ resources, constraints: together }).en).toContain('it must run where web runs (c)');
    const apart = together.replace('INFINITY', '-INFINITY');
    const history = { node1: ran('web', 'start'), node2: ran('vip', 'start') };
    expect(explain({ resources, constraints: apart + location('l', 'node3', '-INFINITY'), history }).en).toContain(
      'no other node is available: web is on node1 and node3 is banned by l',
    );
  });

  it('that its colocation target has no node, and links to it', () => {
    const summary = explain({ resources: dummy('web', { 'target-role': 'Stopped' }) + vip, constraints: together });
    expect(summary.en).toBe('vip is not running because it must run where web runs, and web cannot run anywhere.');
    expect(summary.look).toBe('web');
  });

  it('which resource it waits for', () => {
    const constraints = '<rsc_order id="o" first="web" then="vip"/>';
    const summary = explain({ resources: dummy('web', { 'target-role': 'Stopped' }) + vip, constraints });
    expect(summary.en).toContain('it is ordered after the start of web');
    expect(summary.look).toBe('web');
  });

  it('which group member it follows', () => {
    const resources = `<group id="g">${dummy('a')}${dummy('b')}</group>`;
    expect(explain({ resources }, 'b').en).toBe('b will start on node1 because it follows a in the group g.');
  });

  it('where a clone is and where not', () => {
    const cluster: TestCluster = {
      resources: `<clone id="c">${dummy('a')}</clone>`,
      attributes: { node2: standby },
      history: { node1: ran('a', 'start'), node3: ran('a', 'start') },
    };
    expect(explain(cluster, 'c').en).toBe(
      'c runs on node1 and node3 because it is a clone with one instance per node, up to 3. It has no instance on the other nodes: node2 is in standby.',
    );
  });

  it('why an instance is promoted', () => {
    const meta = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
    const cluster: TestCluster = {
      resources: `<clone id="c">${meta}${dummy('a')}</clone>`,
      transient: { node2: { 'master-a': '10' } },
      history: { node1: ran('a', 'start'), node2: ran('a', 'start'), node3: ran('a', 'start') },
    };
    expect(explain(cluster, 'c').en).toContain(
      'c is promoted on node2 because that node has the highest promotion score (10)',
    );
  });

  it('how to enable a disabled one', () => {
    const summary = explain({ resources: dummy('vip', { 'target-role': 'Stopped' }) });
    expect(summary.en).toBe('vip is not running because it is disabled (target-role=Stopped).');
    expect(summary.command).toBe('pcs resource enable vip');
  });

  it('that it is left alone, and how to end that', () => {
    const unmanaged = explain({ resources: dummy('vip', { 'is-managed': 'false' }), history: here });
    expect(unmanaged.en).toBe('vip is left untouched on node1 because it is unmanaged (is-managed=false).');
    expect(unmanaged.command).toBe('pcs resource manage vip');
    const maintained = explain({ resources: vip, history: here, options: { 'maintenance-mode': 'true' } });
    expect(maintained.command).toBe('pcs property set maintenance-mode=false');
  });

  it('that it failed too often, here or everywhere', () => {
    const everywhere = explain({ resources: vip, transient: { node1: failed, node2: failed, node3: failed } });
    expect(everywhere.en).toContain(
      'it has reached its migration-threshold on every available node (node1: INFINITY, which one failed start or stop sets',
    );
    expect(everywhere.command).toBe('pcs resource cleanup vip');
    const once = explain({ resources: vip, history: { node2: ran('vip', 'start') }, transient: { node1: failed } });
    expect(once.en).toMatch(/It has reached its migration-threshold on node1\.$/);
  });

  it('that no node can run resources', () => {
    const summary = explain({ resources: vip, attributes: { node1: standby, node2: standby, node3: standby } });
    expect(summary.en).toBe(
      'vip is not running because no node can run resources: node1 is in standby, node2 is in standby and node3 is in standby.',
    );
    expect(summary.command).toBe('pcs node unstandby node1');
  });

  it('that there is no quorum', () => {
    expect(explain({ resources: vip, quorum: false }).ko).toContain('쿼럼이 없기 때문입니다');
  });

  it('that a failed stop blocks it', () => {
    const summary = explain({ resources: vip, history: { node1: ran('vip', 'stop', 1) } });
    expect(summary.en).toMatch(
      /^The stop of vip failed on node1: error \(exit status 1\)\. vip is left untouched on node1/,
    );
    expect(summary.command).toBe('pcs resource cleanup vip');
  });

  it('first what the agent of a failed resource said', () => {
    const start = ran('vip', 'start', 6).replaceAll('<lrm_rsc_op ', '<lrm_rsc_op exit-reason="No such device" ');
    const summary = explain({ resources: vip, history: { node1: start }, transient: { node1: failed } });
    expect(summary.en).toMatch(/^The start of vip failed on node1: No such device\. /);
    expect(summary.ko).toMatch(/^node1에서 vip 리소스의 start 작업이 실패했습니다: No such device\. /);
  });

  it('what to do when fencing is enabled without a fence device', () => {
    const summary = explain({ resources: vip, options: { 'stonith-enabled': 'true' } });
    expect(summary.en).toContain('no fence device is configured');
    expect(summary.ko).toContain('펜스 장치가 없어서');
    expect(summary.command).toBe('pcs property set stonith-enabled=false');
  });
});

it('does not quote a value of no-quorum-policy, which may be `suicide` or `fence`', () => {
  expect(en.fenced.quorum('node1')).toBe(
    'node1 must be fenced because it has no quorum and no-quorum-policy calls for fencing.',
  );
  expect(ko.fenced.quorum('node1')).not.toContain('no-quorum-policy=');
});

it.each([
  [2, 3, '2 of 3', '2회, 한도 3회'],
  [2, 1_000_000, '2, with no limit', '2회, 한도 없음'],
  [
    1_000_000,
    1_000_000,
    'INFINITY, which one failed start or stop sets',
    '시작이나 중지에 한 번만 실패해도 기록되는 INFINITY',
  ],
])('words a fail count of %i with a threshold of %i', (count, threshold, ...texts) => {
  expect([en, ko].map((t) => failCountText(count, threshold, t))).toEqual(texts);
});
