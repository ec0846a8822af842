import { render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { StrictMode } from 'react';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { CLASS_SERVER_META } from '../../../classroom/live/page-marker';
import type { LabFiles } from '../../../lab/format/files';
import { labRevision } from '../../../lab/format/revision';
import { assignedLab, assignToClass } from '../../shared/state/assigned-lab';
import { labsOf } from '../composer/lab-identity';
import { passLab, receiveLabs } from '../live/passed-lab';
import { AssignedLab } from './AssignedLab';
import { storeCourse, storedCourse } from './course';
import { storedEntries, useHasEntries } from './entry-store';
import { useRecords } from './records';

vi.mock('../checkers', () => ({ Checker: class {} }));
vi.mock('./database', () => ({ readRecords: async () => new Map(), writeRecords: async () => {} }));

const labFiles = (title: string, path: string): LabFiles => ({
  'lab.yaml': `id: mine\ntitle: ${title}\nworld: bare\nmachines: [node1]\ngoals:\n  - {id: made, text: Made, checks: [{probe: {machine: node1, run: test -e ${path}}, otherwise: Missing}]}\n`,
  'en.md': 'Make it.',
  'solution.sh': `node1# touch ${path}\n`,
});

/** Presses the studio's button, and shows the tab that it opens. */
async function assign(files: LabFiles) {
  let copied: [string, string][] = [];
  vi.stubGlobal('open', () => {
    copied = Object.entries(sessionStorage);
  });
  await assignToClass(files);
  expect(assignedLab()).toBeNull();
  for (const [key, value] of copied) sessionStorage.setItem(key, value);

  return render(
    <StrictMode>
      <AssignedLab
        propose={(course, show) => {
          show();
          storeCourse(course);
        }}
      />
    </StrictMode>,
  );
}

function labs() {
  const course = storedCourse();
  return course ? labsOf(course).map(({ id, title }) => `${id} ${title.en}`) : [];
}

beforeEach(() => {
  sessionStorage.clear();
  useRecords.setState({ records: new Map() });
  useHasEntries.setState(true);
});

test('a lab that is assigned again replaces itself, and the revision that graded its results is kept', async () => {
  const first = labFiles('Mine', '/a');
  (await assign(first)).unmount();
  await assign(labFiles('Mine', '/b'));

  expect(screen.getByRole('status')).toHaveTextContent('“Mine” is in your course.');
  expect(labs()).toEqual(['mine Mine']);
  expect(JSON.stringify(storedCourse()?.files)).toContain('/b');
  expect(JSON.stringify(storedEntries())).toContain(labRevision(first));
});

test('with another title, it replaces the earlier one only if the instructor says so', async () => {
  (await assign(labFiles('Mine', '/a'))).unmount();
  await assign(labFiles('Renamed', '/a'));
  expect(labs()).toEqual(['mine Mine']);

  await userEvent.click(screen.getByRole('button', { name: 'Replace the lab' }));
  expect(labs()).toEqual(['mine Renamed']);
});

test('it waits for the course that the server has', async () => {
  useHasEntries.setState(false);
  await assign(labFiles('Mine', '/a'));
  expect(labs()).toEqual([]);

  useHasEntries.setState(true);
  await screen.findByRole('status');
  expect(labs()).toEqual(['mine Mine']);
});

function markClassServer(): void {
  const marker = Object.assign(document.createElement('meta'), { name: CLASS_SERVER_META });
  document.head.append(marker);
  onTestFinished(() => marker.remove());
}

test('on a class server, it waits for the instructor’s link, and stays out of the browser’s own class', async () => {
  markClassServer();
  await assign(labFiles('Mine', '/a'));

  expect(screen.getByRole('alert')).toHaveTextContent('isn’t assigned yet');
  expect(labs()).toEqual([]);
  expect(assignedLab()).not.toBeNull();
});

test('it is passed to the tab of its own class, and not to one at another path', async () => {
  markClassServer();
  const [other, own] = [vi.fn(() => true), vi.fn(() => true)];
  history.replaceState(null, '', '/other/class.html');
  onTestFinished(receiveLabs(other));
  history.replaceState(null, '', '/class.html');
  onTestFinished(receiveLabs(own));
  await assign(labFiles('Mine', '/a'));

  expect(await screen.findByText(/has gone to the tab/)).toBeVisible();
  expect(own).toHaveBeenCalled();
  expect(other).not.toHaveBeenCalled();
  expect(labs()).toEqual([]);
});

test('a tab that shows the course already takes a lab that is passed to it', async () => {
  await assign(labFiles('Mine', '/a'));
  onTestFinished(receiveLabs(() => true));
  onTestFinished(passLab(labFiles('Mine', '/b'), () => {}));

  await waitFor(() => expect(JSON.stringify(storedCourse()?.files)).toContain('/b'));
});
