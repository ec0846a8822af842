import { expect, test, vi } from 'vitest';
import { statusSchema } from '../../../../classroom/live/protocol';
import { builtInLabs } from '../../../../engine/labs/built-in';
import { SANDBOX_POLICY } from '../../../../engine/policy/attempt-policy';
import type { EngineNotice } from '../../../../engine/protocol';
import { EMPTY_VIEW, type LabView, type PublicView } from '../../../../engine/view';
import { asTranslated } from '../../../../text/translated';
import { useSession } from '../../../shared/state/session';
import { usePage } from '../../pages';
import { sentenceOf } from '../../topology/statements/sentence';
import { useLive } from './membership';
import { currentStatus, watchStatus } from './status';

const listeners = vi.hoisted((): ((notice: EngineNotice) => void)[] => []);
vi.mock('../../../shared/state/engine', () => ({
  engine: () => ({ listen: (listener: (notice: EngineNotice) => void) => listeners.push(listener) }),
}));

const MEMBER = { id: 'class-a', name: 'Student A', code: 'A', invitation: '', course: 0 };
const FAILURE = { machine: 'node1', line: 'pcs status', output: 'Error: cluster is not currently running' };

watchStatus();

function statusIn(view: Partial<PublicView>) {
  useLive.setState({ member: MEMBER });
  usePage.setState({ page: null });
  useSession.setState({ view: { ...EMPTY_VIEW, labs: builtInLabs, ...view } });
  for (const listener of listeners)
    listener({ kind: 'terminal.offer', terminal: 0, offer: { why: 'failure', status: 1, ...FAILURE } });
  return statusSchema.parse(currentStatus(MEMBER));
}

/** Its goals are met, and its test has failed. */
function labOf(id: string): LabView {
  const tiles = [
    { name: asTranslated('Reboot'), state: 'passed' },
    { name: asTranslated('Power cut'), state: 'failed', outcome: asTranslated('Never came back') },
  ];
  const lab = {
    id,
    goals: [],
    verdicts: [{ goal: 'one', verdict: 'met' }],
    exam: { passed: false, faults: [], tiles },
  };
  return lab as unknown as LabView;
}

test('outside labs, the headline and the last error with its message are shared', () => {
  expect(statusIn({ isOutsideLabs: true })).toMatchObject({
    activity: { title: { en: 'Sandbox' } },
    headline: { text: { en: sentenceOf(EMPTY_VIEW, 'en').title, ko: sentenceOf(EMPTY_VIEW, 'ko').title } },
    error: FAILURE,
  });
});

test('neither is shared of what may be a real cluster', () => {
  const { headline, error } = statusIn({ isOutsideLabs: true, mayBeReal: true });

  expect([headline, error]).toEqual([undefined, undefined]);
});

test.each([
  ['whole-course--cluster--slides', 'slides'],
  ['whole-course--cluster', 'exercise'],
])('%s is shared with its step', (id, kind) => {
  expect(statusIn({ lab: labOf(id) }).activity).toMatchObject({ id, step: { number: 2, kind } });
});

test('the failing trial and the headline are shared in a lab, and not in an exam', () => {
  const lab = labOf('lvm');
  const inLab = statusIn({ lab, policy: { ...SANDBOX_POLICY, kind: 'lab' } });
  const inExam = statusIn({ lab, policy: { ...SANDBOX_POLICY, kind: 'exam' } });

  expect(inLab).toMatchObject({ goal: { reason: { en: 'Power cut: Never came back' } }, headline: {} });
  expect([inExam.goal?.reason, inExam.headline]).toEqual([undefined, undefined]);
});

test('a met goal that awaits the test is not named in place of the failing trial', () => {
  const goals = [{ id: 'one', level: 'required', latent: true, text: asTranslated('The website answers.') }];
  const lab = { ...labOf('lvm'), goals } as unknown as LabView;
  const { goal } = statusIn({ lab, policy: { ...SANDBOX_POLICY, kind: 'lab' } });

  expect(goal).toMatchObject({ id: '', reason: { en: 'Power cut: Never came back' } });
});
