import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { SET_FILE } from '../../../drills/lab-files';
import { useDraft } from '../drafts/draft';
import { LinkDialog } from './LinkDialog';

function showFor(set: object): void {
  useDraft.setState({ files: { 'lab.yaml': 'id: exam', [SET_FILE]: JSON.stringify(set) } });
  render(<LinkDialog close={() => {}} />);
}

test('an exam with a secret gets no link', () => {
  showFor({ seed: 1, secret: 'a'.repeat(32) });

  expect(screen.queryByText(/only on a class server/)).not.toBeNull();
  expect(screen.queryByRole('textbox')).toBeNull();
  expect(screen.queryByRole('link')).toBeNull();
});

test('an exam with a public seed gets one', () => {
  showFor({ seed: 1 });

  expect(screen.getByRole<HTMLInputElement>('textbox').value).toContain('#labzip=');
});
