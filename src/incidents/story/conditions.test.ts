import { expect, test } from 'vitest';
import { runScheduler } from '../../pacemaker/scheduler/index';
import { parseXml } from '../../xml/parse';
import { conditionsOf } from './conditions';

const operation = (id: string, task: string, interval: number, call: number, exit: number) =>
  `<lrm_rsc_op id="db_${id}" operation_key="db_${task}_${interval}" operation="${task}" interval="${interval}"
    call-id="${call}" rc-code="${exit}" op-status="0" transition-key="${call}:1:0:x"/>`;

const STARTED = operation('last_0', 'start', 0, 2, 0);
const HISTORIES = {
  runs: STARTED,
  'failed its monitor': STARTED + operation('last_failure_0', 'monitor', 10_000, 3, 1),
  'failed to start': operation('last_0', 'start', 0, 2, 1) + operation('last_failure_0', 'start', 0, 2, 1),
  'started at the second try': STARTED + operation('last_failure_0', 'start', 0, 1, 1),
};

function activeTwiceOn(...states: (keyof typeof HISTORIES)[]): readonly string[] | undefined {
  const agent = 'id="db" class="ocf" provider="pacemaker" type="Dummy"';
  const nodes = states.map((_, at) => `<node id="${at}" uname="n${at}"/>`);
  const status = states.map(
    (state, at) => `<node_state id="${at}" uname="n${at}" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm><lrm_resources><lrm_resource ${agent}>${HISTORIES[state]}</lrm_resource></lrm_resources></lrm></node_state>`,
  );
  const cib = `<cib have-quorum="1"><configuration><crm_config/><nodes>${nodes.join('')}</nodes>
    <resources><primitive ${agent}/></resources><constraints/></configuration><status>${status.join('')}</status></cib>`;
  const conditions = conditionsOf(runScheduler(parseXml(cib), 0), { time: 0, sources: [] });
  return [...conditions.values()].find(({ change }) => change === 'multiple-active')?.nodes;
}

test.each(['runs', 'failed its monitor', 'started at the second try'] as const)(
  'a resource is active twice if it runs on one node and %s on another',
  (state) => expect(activeTwiceOn('runs', state)).toEqual(['n0', 'n1']),
);

test('a failed start does not count as running', () => {
  expect(activeTwiceOn('runs', 'failed to start')).toBeUndefined();
  expect(activeTwiceOn('runs', 'failed to start', 'runs')).toEqual(['n0', 'n2']);
});
