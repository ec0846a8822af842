/** One change of the configuration, in the logs of several nodes. */
import { expect, test } from 'vitest';
import { log, storyOf } from './written-logs';

const SET = "/cib/configuration/resources/primitive[@id='web']/meta_attributes[@id='web-meta']";
const DISABLE = `pacemaker-based ++ ${SET}:  <nvpair id="web-role" name="target-role" value="Stopped"/>`;
const ENABLE = `pacemaker-based -- ${SET}/nvpair[@id='web-role']`;

test.each([
  ['catches up on it', `300 ${DISABLE}`, 1],
  ['saw it undone and made again', `100 ${ENABLE}\n300 ${DISABLE}`, 2],
])('a change is told once each time it was made, if a second node %s', async (_, rows, times) => {
  const { events } = await storyOf(log('node1', `0 ${DISABLE}`), log('node2', rows));

  expect(events.filter(({ text }) => text.en.includes('Stopped'))).toHaveLength(times);
});
