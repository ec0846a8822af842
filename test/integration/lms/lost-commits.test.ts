import { Scorm12API } from 'scorm-again';
import { expect, test } from 'vitest';
import { codesIn } from '../../../src/engine/class/code-text';
import { LmsError } from '../../../src/pages/class/lms/lms';
import { Reporter } from '../../../src/pages/class/lms/reporter';
import { scormSession } from '../../../src/pages/class/lms/scorm';
import { codeFor, pageWith } from './page';

const HALF = { points: 1, of: 2, passed: false };
const WHOLE = { points: 2, of: 2, passed: true };

/** As Moodle does, it commits only changed values, and counts them as sent even if they are lost. */
function launch() {
  const server = { isDown: false, committed: new Map<string, string>() };
  const api = new Scorm12API({});
  const setValue = api.LMSSetValue.bind(api);
  const values = new Map<string, string>();
  let sent = new Map(values);

  api.LMSSetValue = (element, value) => {
    values.set(element, value);
    return setValue(element, value);
  };
  api.LMSCommit = () => {
    for (const [element, value] of values)
      if (!server.isDown && sent.get(element) !== value) server.committed.set(element, value);

    sent = new Map(values);
    return 'true';
  };

  const session = scormSession(api, async (commit) => {
    commit();
    return server.isDown ? 'failed' : 'confirmed';
  });
  return { server, reporter: new Reporter(session) };
}

test.each([
  ['at hand-in', (reporter: Reporter) => reporter.report(pageWith(WHOLE), true)],
  ['unasked', (reporter: Reporter) => reporter.send(false)],
])('a result that was lost on its way is sent afresh %s, with all of its values', async (_, resend) => {
  const { server, reporter } = launch();
  await reporter.report(pageWith(HALF), false);

  server.isDown = true;
  for (const final of [false, true]) await expect(reporter.report(pageWith(WHOLE), final)).rejects.toThrow(LmsError);
  expect(server.committed.get('cmi.core.score.raw')).toBe('50');

  server.isDown = false;
  expect((await resend(reporter)).receipt.isConfirmed).toBe(true);
  expect(Object.fromEntries(server.committed)).toMatchObject({
    'cmi.core.score.raw': '100',
    'cmi.core.lesson_status': 'passed',
    'cmi.suspend_data': codeFor(WHOLE),
  });

  const interactions = [...server.committed].filter(([element]) => element.includes('interactions'));
  expect(codesIn(JSON.stringify(interactions))).toEqual([codeFor(WHOLE)]);
});
