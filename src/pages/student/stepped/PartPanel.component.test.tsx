import { parts } from 'virtual:labs';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Marks } from '../../../engine/persistence/marks';
import { partNamed } from '../../../engine/steps/whereabouts';
import { EMPTY_VIEW, type PublicView } from '../../../engine/view';
import { asTranslated } from '../../../text/translated';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import GoOnButton from './GoOnButton';
import PartLinks from './PartLinks';
import PartPanel from './PartPanel';
import { closeQuestion, closeRefusal } from './state';

const answers = vi.hoisted(() => new Map<string, unknown>());
const ask = vi.hoisted(() => vi.fn(async (request: string, _params: unknown) => answers.get(request)));
vi.mock('../../shared/state/engine', () => ({ engine: () => ({ ask }) }));

const SLIDES = 'whole-course--iscsi--slides';
const EXERCISE = 'whole-course--iscsi';
const begun = (begunAt: number, done = false) => ({ met: 0, of: 1, done, examPassed: done, begunAt });

function show(id: string, marks: Marks, more: Partial<PublicView> = {}): void {
  const part = partNamed(parts, id) ?? expect.unreachable();
  useSession.setState({ view: { ...EMPTY_VIEW, labs: parts, labId: id, marks, ...more } });

  render(
    <PartPanel part={part}>
      <p>Own text</p>
      <PartLinks part={part} />
      <GoOnButton part={part} />
    </PartPanel>,
  );
}

const press = async (name: string | RegExp) => userEvent.click(await screen.findByRole('button', { name }));
const requests = () => ask.mock.calls.map(([request]) => request);

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  closeQuestion();
  closeRefusal();
  ask.mockClear();
  answers.set('step.running', []).set('step.goOn', []).set('step.text', '# Title\n\nThe other text');
});

test('the slides are read during the exercise without leaving its machines', async () => {
  show(EXERCISE, { [EXERCISE]: begun(1) });
  await press('Slides');

  expect(await screen.findByText('The other text')).toBeVisible();
  expect(screen.getByText('Own text')).not.toBeVisible();
  expect(ask.mock.calls).toEqual([['step.text', { lab: SLIDES, language: 'en' }]]);
});

test('a refused exercise says what is missing, and offers its checkpoint', async () => {
  answers.set('step.goOn', [{ kind: 'unfinished', goal: asTranslated('The disk is shared.') }]);
  show(SLIDES, { [SLIDES]: begun(1) });
  await press('Begin the exercise');

  expect(await screen.findByRole('alert')).toHaveTextContent(/goals of the slides.*The disk is shared/);
  await press('Or begin it at its checkpoint');
  await press('Catch up');
  expect(ask).toHaveBeenLastCalledWith('step.catchUp', expect.objectContaining({ lab: EXERCISE }));
});

test('a running program is named before going on ends it', async () => {
  answers.set('step.running', [{ kind: 'job', machine: 'node2', command: 'vi notes' }]);
  show(SLIDES, { [SLIDES]: begun(1) });
  await press('Begin the exercise');

  expect(await screen.findByRole('dialog')).toHaveTextContent('node2# vi notes');
  expect(requests()).not.toContain('step.goOn');
  await press('Go on');
  expect(requests()).toContain('step.goOn');
});

test('an earlier part says so, and asks before it replaces later work', async () => {
  show(SLIDES, { [SLIDES]: begun(1), [EXERCISE]: begun(2) });
  expect(screen.getByRole('status')).toHaveTextContent('as you left them');

  await press('Begin the exercise');
  await press('Open it as I left it');
  expect(requests()).toEqual(['step.running', 'lab.open']);
});

test('the list tells how steps were passed, and a later one is opened only by catching up', async () => {
  const marks = { [EXERCISE]: begun(2), 'whole-course--cluster': begun(1, true), acl: begun(0, true) };
  const taken = asTranslated('My machines before catching up at Access control lists');
  show(EXERCISE, marks, { hasWork: true, clusters: [{ id: 'cluster:1', name: taken }] });
  await press(/^Steps of the course/);

  expect(await screen.findByRole('menuitem', { name: /first cluster/ })).toHaveTextContent(/Passed$/);
  const later = screen.getByRole('menuitem', { name: /Access control/ });
  expect(later).toHaveTextContent('Passed as a separate lab');

  await userEvent.click(later);
  expect(screen.getByRole('dialog')).toHaveTextContent(
    /earn nothing.*“My machines before catching up at Access control lists \(2\)”/,
  );
  expect(requests()).toEqual([]);

  await userEvent.click(screen.getByRole('radio', { name: 'Exercise' }));
  await press('Catch up');
  expect(ask).toHaveBeenLastCalledWith('step.catchUp', expect.objectContaining({ lab: 'whole-course--acl' }));
});

test.each([
  [true, 'Go on with my machines'],
  [false, 'Catch up'],
])('with the exercise passed: %s, the main way to the very next step is “%s”', async (isPassed, main) => {
  show(EXERCISE, { [EXERCISE]: begun(1, isPassed) }, { hasWork: true });
  await press(/^Steps of the course/);
  const steps = await screen.findAllByRole('menuitem');
  const open = steps.indexOf(screen.getByRole('menuitem', { name: /Shared disks over iSCSI/ }));
  await userEvent.click(steps[open + 1] ?? expect.unreachable());

  expect(screen.getByRole('dialog').querySelector('.primary')).toHaveTextContent(main);
});
