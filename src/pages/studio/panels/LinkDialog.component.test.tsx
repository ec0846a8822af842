import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { SET_FILE } from '../../../drills/lab-files';
import { unpackLink } from '../../../lab/format/pack';
import { TEMPLATES } from '../../../lab/format/templates';
import { useDraft } from '../drafts/draft';
import { LinkDialog } from './LinkDialog';

const LAB = TEMPLATES.find(({ name }) => name === 'small')!.files('exam');

const linked = () => unpackLink(screen.getByRole<HTMLInputElement>('textbox').value);

function showFor(set: object): void {
  useDraft.setState({ files: { ...LAB, [SET_FILE]: JSON.stringify(set) } });
  render(<LinkDialog close={() => {}} />);
}

test('an exam with a secret gets no link', () => {
  showFor({ seed: 1, secret: 'a'.repeat(32) });

  expect(screen.queryByText(/only on a class server/)).not.toBeNull();
  expect(screen.queryByRole('textbox')).toBeNull();
  expect(screen.queryByRole('link')).toBeNull();
});

test('an exam with a public seed gets one, without solutions', () => {
  showFor({ seed: 1 });

  expect(linked()).toHaveProperty(['lab.yaml']);
  expect(linked()).not.toHaveProperty(['solution.sh']);
});

test('a lab that cannot be read gets a link with its solutions only if the author asks for that', () => {
  useDraft.setState({ files: { ...LAB, 'lab.yaml': 'goals: [' } });
  render(<LinkDialog close={() => {}} />);
  expect(screen.queryByRole('textbox')).toBeNull();

  fireEvent.click(screen.getByRole('checkbox'));
  expect(linked()).toHaveProperty(['solution.sh']);
});
